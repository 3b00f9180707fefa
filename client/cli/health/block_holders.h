// Who holds which blocks, by the nodes' answers. Every advice that touches stored data depends on it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/health/doctor.h"

namespace sanquan::cli {

struct UnheldBlocks {
    std::uint64_t first = 0;
    std::uint64_t last = 0;
    std::string next_holder;  // the node whose blocks begin after them
};

// The first block that the ledger does not record as lost; at least 1.
std::uint64_t first_kept_block(const std::vector<NodeState>& states);

// The first run of blocks, from `first` on, that no undamaged node among those that answered holds.
std::optional<UnheldBlocks> find_unheld(const std::vector<NodeState>& states, std::uint64_t first);

// Whether undamaged nodes that answered hold every block from `first` on.
bool is_history_held(const std::vector<NodeState>& states, std::uint64_t first);

// How to mend a node without giving up any block. `command` is its `sanquan-node repair`.
Bilingual repair_advice(bool is_held_elsewhere,
                        const std::string& command = "sanquan-node repair --config node.toml");

// The last resort, for blocks that no repair finds.
Bilingual loss_advice();

}  // namespace sanquan::cli
