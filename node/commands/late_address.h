// Waits for the addresses that a node listens on, because a machine may get them late at boot.
#pragma once

#include "node/base/config.h"

namespace sanquan::node {

// Returns once the machine has the addresses of peer.listen and client.listen, and says in the log
// what it waits for. Any other obstacle, such as a port in use, is left to the listeners to report.
void wait_for_addresses(const NodeConfig& config);

}  // namespace sanquan::node
