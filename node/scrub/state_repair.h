// Repairs the state log in place. Its records follow byte for byte from the blocks, so they can be made again.
//
// A second state, in the repair's workspace, replays the log up to the damage and executes the blocks from there on. Each
// block must name that state's root. Intact bytes are only overwritten with themselves, so a crash makes nothing worse.
#pragma once

#include "node/scrub/repair_parts.h"

namespace sanquan::node {

// Reads the whole log, and returns whether it repaired anything. An error says what it could not repair.
Result<bool> repair_state_log(const RepairParts& parts);

}  // namespace sanquan::node
