// Asks the configured peers whether the ledger already runs, before a founder gets an empty vote log.
//
// Called by `sanquan-node init`. It blocks for at most two seconds.
#pragma once

#include "node/base/config.h"

namespace sanquan::node {

// kVoteLogMissing when the ledger has a block, so that this validator may have voted. Peers that do not answer prove nothing.
Status check_first_start(const NodeConfig& config);

}  // namespace sanquan::node
