// Deliver 交付: the seller or its host states the digest of what it handed over, before the delivery deadline, of data that may
// still be traded, under a right that it still has.
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/delivery/handover.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/meter_records.h"

namespace sanquan::contracts {
namespace {

Verdict require_seller_or_host(const ReadView& view, const Context& context,
                               const wire::OrderRecord& order, ByteView content) {
    const Hosting hosting{context.sender, order.seller(), order.asset(), content};
    if (context.sender == order.seller() || !is_agreed(view, hosting) ||
        find_call_offer(view, order.listing())) {
        return require_seller(order, context);
    }
    SANQUAN_TRY_PASS(require_active(view, context, order.seller()));
    return require_hosting(view, context, hosting);
}

}  // namespace

Verdict DeliverContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_digest("delivered", operation.delivered());
}

Verdict DeliverContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [found, verdict] = peek_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    const wire::OrderRecord& order = *found;
    SANQUAN_TRY_PASS(
        require_seller_or_host(view, stage.context, order, stage.operation.delivered()));
    // Otherwise the seller's word alone would be paid, because an undecided complaint pays the seller of a sealed order.
    if (find_seal(view, order.id())) {
        return refuse(Code::kOrderSealed, {fact("order", order.id())},
                      {fact("operation", "release_key")});
    }
    return check_handover(view, stage.context, order, stage.operation.delivered());
}

Outcome DeliverContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    wire::OrderRecord order = *peek_existing<tables::Order>(overlay, stage.operation.order());
    hand_over(overlay, stage.context, order, stage.operation.delivered());
    return begin_acceptance(overlay, stage.context, std::move(order));
}

}  // namespace sanquan::contracts
