// ReportReadiness: an organisation states that its node is up and has executed the chain to a height. The ledger cannot see
// whether that is so; the root that stands beside the height shows later whether it was.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/governance/nodes.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict ReportReadinessContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_digest("state_root", operation.state_root());
}

Verdict ReportReadinessContract::check(const Preflighted<Operation>& preflighted,
                                       const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(require_own_node(view, context, operation.node()));
    if (is_recent(view, context, operation.height())) {
        return kPass;
    }
    return refuse(
        Code::kReadinessStale,
        {fact("reported_height", operation.height()), fact("height", context.height.value)},
        {fact("reported_height_below", context.height.value),
         parameter_fact(view, context, Parameter::kReadinessBlocks)});
}

Outcome ReportReadinessContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::node(operation.node());
    auto node = load_existing<wire::NodeRecord>(overlay, key);
    node.set_ready_height(operation.height());
    node.set_ready_state_root(operation.state_root());
    store(overlay, key, node);
    return {operation.node(), {fact("ready_height", operation.height())}};
}

}  // namespace sanquan::contracts
