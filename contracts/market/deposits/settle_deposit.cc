// SettleDeposit 结算预付款: carries out what escrow.h says about the rest of a deposit. The sender chooses nothing but the moment.
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/deposit_records.h"

namespace sanquan::contracts {

Verdict SettleDepositContract::preflight(const Operation& /*operation*/,
                                         const Context& /*context*/) {
    return kPass;
}

Verdict SettleDepositContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Context& context = stage.context;
    const auto [order, verdict] = find_order(view, stage.operation.order());
    SANQUAN_TRY_PASS(verdict);
    if (!has_interest_in(view, order, context.sender) &&
        !hosts_order(view, context, context.sender, order)) {
        SANQUAN_TRY_PASS(require_arbiter(view, context, order));
    }
    if (!is_running(deposit_status(view, order.id()))) {
        return refuse(Code::kNoDeposit, {fact("order", order.id())});
    }
    return months_due(view, context, order).is_zero()
               ? require_after(context, deposit_fate(view, context, order).after)
               : kPass;
}

Outcome SettleDepositContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto order = peek_order(overlay, stage.operation.order()).record;
    const DepositOutcome fate = deposit_fate(overlay, stage.context, *order);
    return stage.context.time > fate.after
               ? settle_deposit(overlay, stage.context, *order, fate.refund_basis_points)
               : release_months(overlay, stage.context, *order);
}

}  // namespace sanquan::contracts
