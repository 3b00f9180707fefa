// Keeps a proposal to upgrade the rules out of the pool and out of blocks until the nodes are ready for it.
//
// The answer depends on who is connected here, so it governs only what this node admits, proposes and votes for. A
// certified block is executed without asking. Thread-safe.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "ledger/model/rules_version.h"
#include "node/executor/executed_block.h"

namespace sanquan::node {

// By name, for this node and the listed nodes that are connected: the newest version that each is seen to know.
using KnownRules = std::map<std::string, RulesVersion>;

struct UpgradeBarrier {
    std::function<KnownRules()> known_rules = [] { return KnownRules(); };

    // kNodesBehind, with their names, unless a quorum of validators knows the proposed version and every connected node
    // can read the proposal. Other transactions pass.
    [[nodiscard]] Status check(const Transaction& transaction, const ExecutedBlock& parent) const;
};

}  // namespace sanquan::node
