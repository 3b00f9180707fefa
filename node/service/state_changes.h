// Reads what past blocks wrote, straight from the state log, for /v1/changes. Any thread.
#pragma once

#include "ledger/state/state_version.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// Visits the blocks from `from` up to the durable state `head`; kHistoryPruned, kIo, kCorrupt.
Status walk_state_changes(const StateVersion& head, Height from, const ChangesVisitor& visit);

}  // namespace sanquan::node
