// RevokeNodeKey: by the organisation that runs the node, or by the informatisation authority; connections with the key end.
// Never the last one: a node without a key is removed instead, which the leading group decides.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/governance/nodes.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict RevokeNodeKeyContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_digest("tls_key", operation.tls_key()));
    return check_reason(operation.reason());
}

Verdict RevokeNodeKeyContract::check(const Preflighted<Operation>& preflighted,
                                     const ReadView& view) {
    const auto& [operation, context] = preflighted;
    Verdict not_own = require_own_node(view, context, operation.node());
    const bool is_authority =
        holds_role(view, context, context.sender, wire::INFORMATISATION_AUTHORITY);
    if (not_own.refused() && !(not_own.refusal().code == Code::kNotNodeOwner && is_authority)) {
        return not_own;
    }
    const auto node = load_existing<wire::NodeRecord>(view, keys::node(operation.node()));
    const auto& tls_keys = node.tls_keys();
    if (std::find(tls_keys.begin(), tls_keys.end(), operation.tls_key()) == tls_keys.end()) {
        return refuse(Code::kKeyNotOfOrganisation,
                      {hex_fact("key", operation.tls_key()), fact("node", operation.node())});
    }
    return tls_keys.size() > 1 ? kPass
                               : refuse(Code::kNodeKeys, {hex_fact("key", operation.tls_key())},
                                        {fact("first", "add the next key")});
}

Outcome RevokeNodeKeyContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::node(operation.node());
    auto node = load_existing<wire::NodeRecord>(overlay, key);
    auto& tls_keys = *node.mutable_tls_keys();
    tls_keys.erase(std::remove(tls_keys.begin(), tls_keys.end(), operation.tls_key()),
                   tls_keys.end());
    store(overlay, key, node);
    return {operation.node(), {hex_fact("tls_key", tls_keys.Get(0))}};
}

}  // namespace sanquan::contracts
