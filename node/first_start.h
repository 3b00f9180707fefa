// Asks the configured peers whether the ledger already runs, before a founder gets an empty vote log.
//
// Called by `sanquan-node init`. It blocks for at most two seconds.
#pragma once

#include "ledger/model/chain.h"
#include "node/base/config.h"
#include "node/net/peer_network.h"

namespace sanquan::node {

// kVoteLogMissing when the ledger has a block, so that this validator may have voted. Peers that do not answer prove nothing.
Status check_first_start(const NodeConfig& config);

// With these a command asks peers, which the caller adds, in the name of a stopped node.
Result<PeerNetworkOptions> asking_options(const NodeConfig& config, const Chain& chain);

}  // namespace sanquan::node
