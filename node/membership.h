// What the ledger says of nodes: who may connect, with which keys, and whether this node is among them (D3).
#pragma once

#include <string>
#include <vector>

#include "ledger/crypto/signature.h"
#include "ledger/state/read_view.h"
#include "node/base/config.h"
#include "node/net/peer_network.h"

namespace sanquan::node {

// Whether a block that wrote this may have changed what follows from this file.
bool changes_nodes(const StateWrites& writes);

// Everybody but this node itself; a node whose TLS key is being replaced stands there with both. Either address may be
// the older one, the ledger's or the configuration's: whoever is behind does not know yet that others have moved.
std::vector<PinnedPeer> peers_of(const ReadView& state, const NodeConfig& config);

enum class Listing : std::uint8_t {
    kListed,
    kUnknownName,  // admitted later than this state, or never
    kUnknownKey,   // registered later than this state, or never
};

// How the state lists this node; kNodeNotListed for a removed node, a retired key or that of another node. `vote_key`:
// validators'.
Result<Listing> find_listing(const ReadView& state, const std::string& name,
                             const SpkiHash& tls_key, const PublicKey* vote_key);

}  // namespace sanquan::node
