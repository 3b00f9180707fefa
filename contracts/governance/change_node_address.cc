// ChangeNodeAddress: where the others find one's own node from now on.
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/governance/nodes.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict ChangeNodeAddressContract::preflight(const Operation& operation,
                                             const Context& /*context*/) {
    return check_node_address(operation.address());
}

Verdict ChangeNodeAddressContract::check(const Preflighted<Operation>& preflighted,
                                         const ReadView& view) {
    const auto& [operation, context] = preflighted;
    return require_own_node(view, context, operation.node());
}

Outcome ChangeNodeAddressContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::node(operation.node());
    auto node = load_existing<wire::NodeRecord>(overlay, key);
    node.set_address(operation.address());
    store(overlay, key, node);
    return {operation.node(), {fact("address", operation.address())}};
}

}  // namespace sanquan::contracts
