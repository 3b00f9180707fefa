// Damage in the state that the node cannot run with: a record that a start must replay, a current value, or a tombstone
// that the journal needs to execute an old block again.
//
// A rule cannot be stopped half-way, so a lost value ends the process as a crash would. The program then takes its own
// place, and repairs the log and the tombstones before it opens the state.
#pragma once

#include <memory>

#include "node/scrub/repair_parts.h"

namespace sanquan::node {

// StateStore::open, after a repair if that fails or the last run has asked for one.
Result<std::unique_ptr<StateStore>> open_repaired_state(const RepairParts& parts,
                                                        const StateOptions& options);

// Only the program sanquan-node allows it. One attempt is allowed, and another after each repair.
void allow_restart_for_repair();
// Runs this program again in this process. Returns only if that is not allowed or fails.
void restart_for_repair(const std::string& directory);

}  // namespace sanquan::node
