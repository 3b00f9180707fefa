#include "node/gateway/views/hearing_view.h"

#include "contracts/market/dispute_steps.h"
#include "contracts/market/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/stranded_orders.h"
#include "node/gateway/views/statement_access.h"
#include "node/reports/tasks.h"

namespace sanquan::node {

bool hears_dispute(const StateSnapshot& state, const wire::OrderRecord& order,
                   const MaybeViewer& viewer) {
    if (!viewer || order.complaint().empty()) {
        return false;
    }
    return names(contracts::dispute_of(*state.view, order), viewer->organisation) ||
           (has_role(state, viewer->organisation, wire::LEADING_GROUP) &&
            reports::leading_group_hears(*state.view, order));
}

void add_hearing(const StateSnapshot& state, const wire::OrderRecord& order,
                 const MaybeViewer& viewer, boost::json::object& body) {
    if (!viewer || order.status() != wire::COMPLAINED) {
        return;
    }
    const ReadView& view = *state.view;
    const contracts::Context next = next_block_context(state);
    const contracts::Context now{next.chain, next.height,          next.time,    next.transaction,
                                 0,          viewer->organisation, next.signers, next.rules};
    const bool has_panels = now.has(contracts::Change::kDisputePanels);
    const bool is_for_panel = needs_panel(view, now, order);
    boost::json::object hearing{
        {"needs_panel", is_for_panel},
        {"may_convene",
         has_panels && may_convene(view, now, order, contracts::dispute_of(view, order)).passed()},
        {"may_resolve", !is_for_panel && require_arbiter(view, now, order).passed()}};
    if (now.has(contracts::Change::kStrandedOrdersRefunded)) {
        hearing["decision_deadline_ms"] = std::to_string(decision_deadline(view, now, order).value);
    }
    body["hearing"] = std::move(hearing);
}

}  // namespace sanquan::node
