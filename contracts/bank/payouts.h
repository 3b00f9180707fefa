// The steps of a payout that several operations take. Pure.
#pragma once

#include <string>

#include "contracts/bank/custody_book.h"

namespace sanquan::contracts {

std::string new_payout_id(const Context& context);

// One to kPayoutsPerFileMax ids, strictly ascending.
Verdict check_payout_list(const google::protobuf::RepeatedPtrField<std::string>& ids);

// The bank's account in that currency pays it: kPayoutUnknown.
Verdict require_own_payout(const ReadView& view, ByteView bank, ByteView currency, ByteView id);

Verdict refuse_payout_status(ByteView id, const wire::PayoutRecord& payout);

// Writes a new payout, and returns its id.
std::string open_payout(CustodyBook& book, wire::PayoutRecord payout);

// Credits the member again. A line that was to be sent back waits again, and the result is empty.
wire::CreditRecord undo_payout(CustodyBook& book, const wire::PayoutRecord& payout);

}  // namespace sanquan::contracts
