// What `status` and `doctor` say about pruning and archive nodes.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "client/cli/health/survey.h"

namespace sanquan::cli {

// A node that cannot prune, or cannot be the archive that it should be. The ledger goes on, so it is only a warning.
void add_history_symptom(const NodeState& state, std::vector<Symptom>& symptoms);

// Whether one of the nodes that answered can send every block after `height`.
bool is_history_held(const std::vector<NodeState>& states, std::uint64_t height);

// A node that has stalled because the others have pruned the blocks that it needs.
void add_gap_symptom(const NodeState& state, const std::vector<NodeState>& states,
                     std::vector<Symptom>& symptoms);

// Who lacks old blocks and who keeps them all; empty while every node has all.
std::string history_text(const Context& context, const std::vector<NodeState>& states);

boost::json::object history_json(const NodeState& state);

}  // namespace sanquan::cli
