// ReplaceVoteKey: after a theft, or when the log of the votes signed with the old key is lost (D7). The present epoch still
// counts the old key; the next SetValidators takes up the new one, once the node has reported that it is up with it.
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/governance/nodes.h"
#include "contracts/parties/key_records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict ReplaceVoteKeyContract::preflight(const Operation& operation, const Context& /*context*/) {
    return check_vote_key(operation.vote_key());
}

Verdict ReplaceVoteKeyContract::check(const Preflighted<Operation>& preflighted,
                                      const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(require_own_node(view, context, operation.node()));
    if (!load_existing<wire::NodeRecord>(view, keys::node(operation.node())).has_vote_key()) {
        return refuse(Code::kKeyNotOfOrganisation,
                      {fact("node", operation.node()), fact("vote_key", "none")},
                      {fact("node", "one that was admitted with a vote key")});
    }
    return check_new_keys(only(operation.vote_key()), context.sender, {}, view, context);
}

KeyId set_vote_key(ByteView name, const wire::PublicKey& vote_key, Overlay& overlay) {
    const Bytes key = keys::node(name);
    auto node = load_existing<wire::NodeRecord>(overlay, key);
    *node.mutable_vote_key() = vote_key;
    node.clear_ready_height();
    node.clear_ready_state_root();
    store(overlay, key, node);
    const KeyId id = to_public_key(vote_key).id();
    use_node_key(overlay, id.view(), name);
    return id;
}

Outcome ReplaceVoteKeyContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& operation = checked.operation;
    const KeyId id = set_vote_key(operation.node(), operation.vote_key().key(), overlay);
    return {operation.node(), {fact("vote_key", id.hex()), fact("counts_from", "the next epoch")}};
}

}  // namespace sanquan::contracts
