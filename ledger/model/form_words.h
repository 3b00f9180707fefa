// Forms as people read them: the words of actors.def, and the command that makes a statement. Any thread.
#pragma once

#include <string>
#include <string_view>

#include "ledger/codec/operations_policy.pb.h"

namespace sanquan {

// "an owner of the asset or an auditor" for "owner" and "auditor". An unknown word stays as it is.
std::string actors_text(const google::protobuf::RepeatedPtrField<std::string>& actors,
                        bool chinese);

// "an asset or an order" for "asset" and "order".
std::string subjects_text(const google::protobuf::RepeatedPtrField<std::string>& kinds,
                          bool chinese);

// Such a form has only one possible subject, so nobody needs to name it.
bool is_about_network(const wire::Form& form);

// The command line for the form in `row`, without --as. Capitals mark what the signer fills in. A form that answers
// another uses the id `answered`, and its `subject` may be empty.
std::string attest_command(const wire::RuleRow& row, std::string_view subject,
                           std::string_view answered);

}  // namespace sanquan
