// EndPayout 终止出金: the member cancels, the bank reports a failure, or a regulator stands in for a bank that is silent
// or was dismissed.
#include <utility>

#include "contracts/bank/custody.h"
#include "contracts/bank/custody_book.h"
#include "contracts/bank/payouts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

bool is_own_cancellation(const Context& context, const wire::PayoutRecord& payout) {
    return context.sender == payout.member() && payout.status() == wire::PAYOUT_REQUESTED;
}

}  // namespace

Verdict EndPayoutContract::preflight(const Operation& operation, const Context& /*context*/) {
    return operation.reason().empty() ? kPass : check_reason(operation.reason());
}

Verdict EndPayoutContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string& id = operation.payout();
    const auto payout = peek<tables::Payout>(view, id);
    const bool is_party =
        payout && (context.sender == payout->member() || context.sender == payout->bank());
    if (!payout || (!is_party && !regulates_banks(view, context, context.sender))) {
        return refuse(Code::kPayoutUnknown, {fact("payout", id)});
    }
    // The bank itself confirms only with a line of its statement.
    const bool may_find_paid = !is_party && payout->status() == wire::PAYOUT_FILED;
    if (!is_payout_open(*payout) || (operation.paid() && !may_find_paid)) {
        return refuse_payout_status(id, *payout);
    }
    if (is_own_cancellation(context, *payout)) {
        return kPass;
    }
    if (context.sender == payout->bank()) {
        SANQUAN_TRY_PASS(require_role(view, context, wire::SETTLEMENT_BANK));
    } else if (is_party) {
        return refuse_payout_status(id, *payout);
    } else if (context.time.value < payout->due_ms() &&
               is_bank_in_office(view, context.time, payout->bank())) {
        return refuse(Code::kPayoutStatus, {fact("payout", id), fact("now", context.time)},
                      {fact("not_before", TimeMs{payout->due_ms()})});
    }
    return check_reason(operation.reason());
}

Outcome EndPayoutContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const std::string& id = operation.payout();
    auto payout = load_existing<wire::PayoutRecord>(overlay, keys::payout(id));
    CustodyBook book(overlay, context, payout.money().currency(), payout.bank());
    if (operation.paid()) {
        payout.set_status(wire::PAYOUT_CONFIRMED);
    } else {
        payout.set_status(is_own_cancellation(context, payout) ? wire::PAYOUT_CANCELLED
                                                               : wire::PAYOUT_FAILED);
        wire::CreditRecord refund = undo_payout(book, payout);
        if (payout.file() != 0) {
            *payout.mutable_credit() = std::move(refund);
        }
    }
    payout.set_reason(operation.reason());
    book.put(id, payout);
    return {id, book.close({fact("payout", id),
                            fact("status", wire::PayoutStatus_Name(payout.status()))})
                    .facts};
}

}  // namespace sanquan::contracts
