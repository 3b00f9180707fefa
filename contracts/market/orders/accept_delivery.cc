// AcceptDelivery 验收: the buyer confirms that what it received is what the seller stated.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict AcceptDeliveryContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_digest("received", operation.received());
}

Verdict AcceptDeliveryContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [found, verdict] = peek_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    const wire::OrderRecord& order = *found;
    SANQUAN_TRY_PASS(require_buyer(order, stage.context));
    SANQUAN_TRY_PASS(require_order_status(order, wire::DELIVERED));
    if (stage.operation.received() != order.delivered()) {
        return refuse(Code::kDeliveryMismatch, {hex_fact("received", stage.operation.received())},
                      {hex_fact("received", order.delivered())});
    }
    return kPass;
}

Outcome AcceptDeliveryContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    wire::OrderRecord order = *peek_existing<tables::Order>(overlay, stage.operation.order());
    order.set_status(wire::DELIVERY_ACCEPTED);
    const std::string& id = stage.operation.order();
    store_shared(overlay, keys::order(id), std::move(order));
    return {id, {fact("status", "DELIVERY_ACCEPTED")}};
}

}  // namespace sanquan::contracts
