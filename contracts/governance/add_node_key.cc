// AddNodeKey: the next TLS key of one's own node. It is registered before it is used and the old one revoked after, so that
// a node changes its key without losing a connection.
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/governance/nodes.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr int kTlsKeysMax = 2;

}  // namespace

Verdict AddNodeKeyContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_tls_key(operation.tls_key());
}

Verdict AddNodeKeyContract::check(const Preflighted<Operation>& preflighted, const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(require_own_node(view, context, operation.node()));
    const auto node = load_existing<wire::NodeRecord>(view, keys::node(operation.node()));
    if (node.tls_keys_size() >= kTlsKeysMax) {
        return refuse(Code::kNodeKeys,
                      {hex_fact("key", node.tls_keys(0)), hex_fact("key", node.tls_keys(1))},
                      {fact("first", "revoke the old one")});
    }
    return check_new_tls_key(operation.tls_key(), context.sender, view, context);
}

Outcome AddNodeKeyContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::node(operation.node());
    auto node = load_existing<wire::NodeRecord>(overlay, key);
    const Bytes pin = tls_pin(operation.tls_key());
    node.add_tls_keys(pin);
    store(overlay, key, node);
    use_node_key(overlay, pin, operation.node());
    return {operation.node(), {hex_fact("tls_key", pin)}};
}

}  // namespace sanquan::contracts
