// Reads from the block store where the replica begins: at a start, and in each new epoch.
//
// Called by the effects runner; keeps no state.
#pragma once

#include "consensus/replica.h"
#include "node/runtime/runner_parts.h"

namespace sanquan::node {

// The epoch that continues `head`, with its base block and that block's certificate.
Result<consensus::EpochInfo> load_epoch(const RunnerParts& parts, const ExecutedBlock& head);

// That epoch and its last finalization. The caller adds the records of the vote log.
Result<consensus::RestoredState> load_replica_state(const RunnerParts& parts,
                                                    const ExecutedBlock& head);

}  // namespace sanquan::node
