// Reads the states after past blocks, in rising order, in time that grows with the history and no faster.
//
// The state log links each entry to the key's previous one, so a look into the past walks back from today. Doing that
// for every block would be quadratic for a busy balance. This reader remembers the way back. One thread at a time.
#pragma once

#include <functional>
#include <memory>

#include "ledger/state/state_version.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// `head` returns the newest durable state. Damage to the log stops the node, as it does in StateVersion::get.
StateReplay make_state_replay(std::function<std::shared_ptr<const StateVersion>()> head);

}  // namespace sanquan::node
