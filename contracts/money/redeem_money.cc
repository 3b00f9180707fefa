// RedeemMoney: a settlement bank takes money off the ledger and pays it out of its own books.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/money/balances.h"
#include "contracts/money/supply.h"

namespace sanquan::contracts {
namespace {

constexpr ByteView kRedeemReference = "redeem";

}  // namespace

Verdict RedeemMoneyContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_money(operation.money()));
    if (amount_of(operation.money()).is_zero()) {
        return refuse(Code::kAmountZero);
    }
    return check_reference(operation.reference());
}

Verdict RedeemMoneyContract::check(const Preflighted<Operation>& preflighted,
                                   const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(require_role(view, context, wire::SETTLEMENT_BANK));
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, kRedeemReference, operation.reference()));
    SANQUAN_TRY_PASS(require_registered(view, operation.from()));
    SANQUAN_TRY_PASS(require_signer(view, context, operation.from()));
    SANQUAN_TRY_PASS(require_currency(view, operation.money().currency()));
    SANQUAN_TRY_PASS(require_funds(view, operation.from(), operation.money()));
    return require_debt_covered(view, context, operation.from(), operation.money());
}

Outcome RedeemMoneyContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    redeem_from(overlay, operation.from(), operation.money());
    use_reference(overlay, context, kRedeemReference, operation.reference(), operation.from());
    return {operation.from(),
            {fact("currency", operation.money().currency()),
             fact("amount", amount_of(operation.money())),
             fact("balance", balance_of(overlay, operation.from(), operation.money().currency()))}};
}

}  // namespace sanquan::contracts
