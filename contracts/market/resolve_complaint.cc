// ResolveComplaint: the exchange, or who stands in for it, decides for the buyer (refund) or for the seller (the delivery
// counts as accepted).
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/disputes.h"
#include "contracts/market/market_rules.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict ResolveComplaintContract::preflight(const Operation& operation,
                                            const Context& /*context*/) {
    return check_reason(operation.reason());
}

Verdict ResolveComplaintContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [order, verdict] = find_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_arbiter(view, stage.context, order));
    SANQUAN_TRY_PASS(require_order_status(order, wire::COMPLAINED));
    const std::string& loser = stage.operation.refund() ? order.seller() : order.buyer();
    if (needs_panel(view, stage.context, order) &&
        require_signer(view, stage.context, loser).refused()) {
        return refuse(Code::kPanelRequired, {fact("missing_signature_of", loser)},
                      {fact("form", "dispute-panel"), fact("subject", keys::order(order.id()))});
    }
    return kPass;
}

Outcome ResolveComplaintContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    auto order = find_order(overlay, stage.operation.order()).record;
    if (stage.operation.refund()) {
        return refund(overlay, std::move(order), stage.context);
    }
    order.set_status(wire::DELIVERY_ACCEPTED);
    store(overlay, keys::order(order.id()), order);
    return {order.id(),
            {fact("status", "DELIVERY_ACCEPTED"), fact("reason", stage.operation.reason())}};
}

}  // namespace sanquan::contracts
