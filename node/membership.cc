#include "node/membership.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "contracts/governance/epochs.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::node {
namespace {

std::optional<wire::NodeRecord> find_node(const ReadView& state, const std::string& name) {
    return contracts::load<wire::NodeRecord>(state, keys::node(name));
}

Endpoint configured_address(const std::string& name, const NodeConfig& config) {
    for (const PeerConfig& peer : config.peers) {
        if (peer.name == name) {
            return peer.address;
        }
    }
    return {};
}

// The key that the node registered last, or one with which it votes until the next epoch.
bool is_vote_key(const ReadView& state, const std::string& name, const wire::NodeRecord& record,
                 const PublicKey& key) {
    if (record.has_vote_key() && from_wire(record.vote_key()) == key) {
        return true;
    }
    const auto latest = contracts::latest_epoch(state).validators;
    const Epoch before{latest.epoch.value - std::min<std::uint64_t>(latest.epoch.value, 1)};
    for (const ValidatorSet& set : {latest, contracts::epoch_of(state, before).validators}) {
        for (const Validator& validator : set.validators) {
            if (validator.name == name && validator.vote_key == key) {
                return true;
            }
        }
    }
    return false;
}

}  // namespace

bool changes_nodes(const StateWrites& writes) {
    const Bytes prefix = keys::node("");
    const auto first = writes.lower_bound(prefix);
    return first != writes.end() && first->first.starts_with(prefix);
}

std::vector<PinnedPeer> peers_of(const ReadView& state, const NodeConfig& config) {
    std::vector<PinnedPeer> peers;
    const auto nodes = contracts::load_existing<wire::NodesRecord>(state, keys::nodes());
    for (const std::string& name : nodes.names()) {
        if (name == config.name) {
            continue;
        }
        const auto record = contracts::load_existing<wire::NodeRecord>(state, keys::node(name));
        const Endpoint configured = configured_address(name, config);
        const Endpoint listed = parse_endpoint(record.address()).value_or(configured);
        const Endpoint other = configured.text() == listed.text() ? Endpoint{} : configured;
        for (const Bytes& key : record.tls_keys()) {
            if (const auto pin = SpkiHash::from_bytes(key)) {
                peers.push_back({name, *pin, listed, record.has_vote_key(), other});
            }
        }
    }
    return peers;
}

Result<Listing> find_listing(const ReadView& state, const std::string& name,
                             const SpkiHash& tls_key, const PublicKey* vote_key) {
    const auto record = find_node(state, name);
    if (!record) {
        return Listing::kUnknownName;
    }
    if (record->removed_ms() > 0) {
        return fail(Code::kNodeNotListed, name + " was removed: " + record->removal_reason());
    }
    const auto& keys = record->tls_keys();
    // The state remembers every key that a node has had, so only one that it has never seen can be newer than it.
    const auto is_new = [&](ByteView key) { return !state.get(sanquan::keys::node_key(key)); };
    const bool new_tls_key = is_new(tls_key.view());
    const bool new_vote_key =
        vote_key != nullptr && record->has_vote_key() && is_new(vote_key->id().view());
    if (!new_tls_key && std::find(keys.begin(), keys.end(), tls_key.view()) == keys.end()) {
        return fail(Code::kNodeNotListed, name + " is listed with TLS key " + to_hex(keys.at(0)) +
                                              ", keys.tls_key is " + tls_key.hex());
    }
    if (vote_key != nullptr && !new_vote_key && !is_vote_key(state, name, *record, *vote_key)) {
        return fail(
            Code::kNodeNotListed,
            name + " is listed with another vote key than keys.vote_key, " + vote_key->id().hex());
    }
    return new_tls_key || new_vote_key ? Listing::kUnknownKey : Listing::kListed;
}

}  // namespace sanquan::node
