// What /v1/records adds to the records of custody accounts. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "ledger/base/result.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/state/read_view.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// The keys of the lines or payouts that an index's entry or a payout file lists. Any other record stands for itself.
// SECURITY: whoever may read such a list may read what it lists.
std::vector<Bytes> keys_listed_by(const Bytes& key, const Bytes& value);

// The cursor before the first line of `date` or later, in the list "bank-line/CURRENCY/BANK/"; kBadRequest.
Result<std::string> cursor_before_day(const ReadView& state, const Bytes& prefix,
                                      const std::string& date);

// Adds `credits`: for each drafted operation, the credit that it corrects, or null. The second office cannot read the bank's lines.
void add_corrected_credits(const StateSnapshot& state, const wire::DraftRecord& draft,
                           boost::json::object& shown);

}  // namespace sanquan::node
