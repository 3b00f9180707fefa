// MakeCounterEntry 冲正: a payee returns money that it received under an agreement. The settlement stays as it was,
// and nobody can return another's part.
#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/money/balances.h"

namespace sanquan::contracts {

Verdict MakeCounterEntryContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    SANQUAN_TRY_PASS(check_price(operation.money()));
    if (operation.to() == context.sender) {
        return refuse(Code::kSelfDeal, {fact("sender", context.sender)});
    }
    return check_reason(operation.reason());
}

Verdict MakeCounterEntryContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, "counter-entry", operation.reference()));
    auto [agreement, verdict] = find_agreement(view, operation.agreement());
    SANQUAN_TRY_PASS(verdict);
    const wire::Money& money = operation.money();
    const auto& entry = entry_between(agreement, operation.to(), context.sender, money.currency());
    const Amount kept = *amount_of(entry.paid()).minus(amount_of(entry.returned()));
    if (amount_of(money) > kept) {
        return refuse(Code::kCounterEntryTooLarge, {fact("refund", price_text(money))},
                      {fact("at_most", price_text(make_money(money.currency(), kept)))});
    }
    return require_funds(view, context.sender, money);
}

Outcome MakeCounterEntryContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    auto agreement = find_agreement(overlay, operation.agreement()).record;
    const wire::Money& money = operation.money();
    auto& entry = entry_between(agreement, operation.to(), context.sender, money.currency());
    const Verdict added = add_to_total(*entry.mutable_returned(), amount_of(money));
    SANQUAN_ASSERT(added.passed());
    debit(overlay, context.sender, money);
    credit(overlay, operation.to(), money.currency(), amount_of(money));
    use_reference(overlay, context, "counter-entry", operation.reference(), agreement.id());
    Outcome outcome = store_agreement(overlay, agreement, context.time);
    outcome.facts.push_back(fact("refund", price_text(money)));
    return outcome;
}

}  // namespace sanquan::contracts
