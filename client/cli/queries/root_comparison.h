// Compares the nodes' state roots with each other, because a node with a wrong state may still call itself well.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "client/cli/queries/node_status.h"

namespace sanquan::cli {

struct Disagreement {
    std::uint64_t height = 0;
    std::map<std::string, std::vector<std::string>> nodes_by_root;

    // The nodes outside the largest group; all of them when no group is the largest.
    [[nodiscard]] std::vector<std::string> dissenters() const;
};

// Compares at every height that a node reports. A node that is further ahead is asked for the header with that root.
std::vector<Disagreement> find_disagreements(const std::vector<NodeState>& states);

// Who has which root, and what to do.
std::string disagreement_text(const Context& context, const Disagreement& disagreement);

}  // namespace sanquan::cli
