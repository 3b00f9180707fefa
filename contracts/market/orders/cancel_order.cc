// CancelOrder: the way back for an order that was not delivered. The seller may give up at any time, the buyer once the
// delivery deadline has passed, the exchange (or who stands in for it) while the seller may not deliver. What was delivered is
// settled, or refunded on a complaint or when it is stranded (stranded_orders.h).
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/order_terms.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/paid.h"
#include "ledger/base/limits.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict CancelOrderContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_optional_name("reason", operation.reason(), limits::kNameBytesMax);
}

Verdict CancelOrderContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& context = stage.context;
    const auto [order, verdict] = find_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    if (sells_ownership(order) && is_overdue_sale(view, context, order)) {
        return kPass;
    }
    if (const auto moment = refundable_after(view, context, order)) {
        if (context.sender != order.seller() &&
            share_of(load_asset(view, order.asset()), context.sender) == 0 &&
            require_arbiter(view, context, order).refused()) {
            SANQUAN_TRY_PASS(require_buyer(order, context));
        }
        return require_after(context, *moment);
    }
    SANQUAN_TRY_PASS(require_order_status(order, wire::FUNDED));
    if (context.sender == order.seller()) {
        return kPass;
    }
    if (require_arbiter(view, context, order).passed() &&
        may_deliver(view, context, order).refused()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_buyer(order, context));
    if (context.has(Change::kUnpaidOrdersDoNotBind) && !is_paid(view, context, order)) {
        return kPass;
    }
    return require_after(context, TimeMs{order.delivery_deadline_ms()});
}

Outcome CancelOrderContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    return_negotiation(overlay, stage.operation.order());
    return refund(overlay, find_order(overlay, stage.operation.order()).record, stage.context);
}

}  // namespace sanquan::contracts
