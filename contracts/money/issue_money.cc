// IssueMoney: a settlement bank puts money of its own books onto the ledger.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/money/balances.h"
#include "contracts/money/supply.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

constexpr ByteView kIssueReference = "issue";

// BOUND: minor units of one issue, 2^88. All that was ever issued counts, redeemed or not, so one issue of an Amount's maximum
// would close the currency for ever; this way it takes 2^39 issues. The largest sums in use reach 2^71.
Amount issue_max() { return *Amount(1ULL << 44U).times(1ULL << 44U); }

}  // namespace

Verdict IssueMoneyContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_money(operation.money()));
    if (amount_of(operation.money()).is_zero()) {
        return refuse(Code::kAmountZero);
    }
    if (amount_of(operation.money()) > issue_max()) {
        return refuse(Code::kAmountOverflow, {fact("amount", amount_of(operation.money()))},
                      {fact("amount_at_most", issue_max())});
    }
    return check_reference(operation.reference());
}

Verdict IssueMoneyContract::check(const Preflighted<Operation>& preflighted, const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(require_role(view, context, wire::SETTLEMENT_BANK));
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, kIssueReference, operation.reference()));
    SANQUAN_TRY_PASS(require_currency(view, operation.money().currency()));
    SANQUAN_TRY_PASS(require_registered(view, operation.to()));
    // Everything ever issued stays an Amount, so no balance, which is a part of it, can overflow.
    const Amount issued = supply_of(view, operation.money().currency()).issued;
    if (!issued.plus(amount_of(operation.money()))) {
        return refuse(Code::kAmountOverflow, {fact("issued", issued)});
    }
    return kPass;
}

Outcome IssueMoneyContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const auto made = issue_to(overlay, operation.to(), operation.money(), context.time);
    if (context.has(Change::kCreditsCorrectable)) {
        store(overlay, keys::credit(context.sender, operation.reference()), made);
    }
    use_reference(overlay, context, kIssueReference, operation.reference(), operation.to());
    return {operation.to(),
            {fact("currency", operation.money().currency()),
             fact("amount", amount_of(operation.money())),
             fact("balance", balance_of(overlay, operation.to(), operation.money().currency()))}};
}

}  // namespace sanquan::contracts
