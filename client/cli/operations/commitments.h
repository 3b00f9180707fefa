// What employees' keys began that acts later, for `sanquan team commitments | keep | remove`.
#pragma once

#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {

using CommitmentList = std::vector<api::Commitment>;

// Those of the organisation `as`, or only of its key `key_id`. Warns if the node cut the list.
Result<api::Commitments> load_commitments(Context& context, const std::string& as,
                                          const std::string& key_id);

std::string commitments_table(const Context& context, const CommitmentList& commitments);

// Takes those that `words` name out of `from`: by name, by id or by kind. kBadRequest for a word that names none.
Result<CommitmentList> take_commitments(const Context& context,
                                        const std::vector<std::string>& words,
                                        CommitmentList& from);

std::vector<wire::Operation> keeping_operations(const CommitmentList& commitments);

}  // namespace sanquan::cli
