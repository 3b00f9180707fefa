// Complain 投诉: the buyer disputes a delivery before the acceptance deadline; the escrow stays until it is resolved.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/complaint_time.h"
#include "contracts/market/disputes.h"
#include "contracts/market/market_rules.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict ComplainContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_reason(operation.reason()));
    return check_digest("evidence", operation.evidence());
}

Verdict ComplainContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [order, verdict] = find_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_buyer(order, stage.context));
    SANQUAN_TRY_PASS(require_order_status(order, wire::DELIVERED));
    return require_before("acceptance_deadline", complaint_deadline(view, stage.context, order),
                          stage.context.time);
}

Outcome ComplainContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    auto order = find_order(overlay, stage.operation.order()).record;
    order.set_status(wire::COMPLAINED);
    order.set_complaint(stage.operation.evidence());
    store(overlay, keys::order(order.id()), order);
    if (stage.context.has(Change::kDisputePanels)) {
        wire::DisputeRecord dispute = dispute_of(overlay, order);
        dispute.mutable_complaint()->set_reason(stage.operation.reason());
        dispute.mutable_complaint()->set_time_ms(stage.context.time.value);
        store(overlay, keys::dispute(order.id()), dispute);
    }
    return {order.id(), {fact("status", "COMPLAINED"), fact("reason", stage.operation.reason())}};
}

}  // namespace sanquan::contracts
