#include "contracts/bank/payouts.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/payment_reference.h"

namespace sanquan::contracts {

std::string new_payout_id(const Context& context) { return payout_id(make_id("", context)); }

Verdict check_payout_list(const google::protobuf::RepeatedPtrField<std::string>& ids) {
    const Fact field = fact("field", "payouts");
    if (ids.empty()) {
        return refuse(Code::kMissingField, {field});
    }
    if (ids.size() > kPayoutsPerFileMax) {
        return refuse(Code::kTooLong, {field}, {bank_sum_fact("at_most", kPayoutsPerFileMax)});
    }
    return std::ranges::adjacent_find(ids, std::greater_equal<>()) == ids.end()
               ? kPass
               : refuse(Code::kNotCanonical, {field});
}

Verdict require_own_payout(const ReadView& view, ByteView bank, ByteView currency, ByteView id) {
    const auto payout = peek<tables::Payout>(view, id);
    return payout && payout->bank() == bank && payout->money().currency() == currency
               ? kPass
               : refuse(Code::kPayoutUnknown, {fact("payout", id)});
}

Verdict refuse_payout_status(ByteView id, const wire::PayoutRecord& payout) {
    return refuse(Code::kPayoutStatus,
                  {fact("payout", id), fact("status", wire::PayoutStatus_Name(payout.status()))});
}

std::string open_payout(CustodyBook& book, wire::PayoutRecord payout) {
    std::string id = new_payout_id(book.context());
    payout.set_bank(book.head().bank());
    payout.set_status(wire::PAYOUT_REQUESTED);
    payout.set_requested_ms(book.context().time.value);
    book.put(id, std::move(payout));
    return id;
}

wire::CreditRecord undo_payout(CustodyBook& book, const wire::PayoutRecord& payout) {
    if (!payout.member().empty()) {
        return book.give(payout.member(), bank_sum(payout.money()));
    }
    wire::BankLineRecord line = book.line(payout.sends_back());
    restate(line, wire::LINE_WAITING);
    book.put(line);
    return {};
}

}  // namespace sanquan::contracts
