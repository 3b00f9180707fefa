// The check that comes before any work for a restart order. Called by the executor and by catching up; any thread.
#pragma once

#include "node/executor/executor.h"

namespace sanquan::node {

// Whether the leading group, as it stands after block `head`, has signed the order; kTooFewMembers, and what admission refuses.
Status check_restart_signers(const Transaction& order, const Chain& chain,
                             const ExecutedBlock& head,
                             const contracts::SignatureCheck& signature_check);

}  // namespace sanquan::node
