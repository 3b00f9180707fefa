// What `status` and `doctor` say about pruning and archive nodes.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/health/survey.h"

namespace sanquan::cli {

// A node that cannot prune, or cannot be the archive that it should be. The ledger goes on, so it is only a warning.
void add_history_symptom(const NodeState& state, const std::vector<NodeState>& states,
                         std::vector<Symptom>& symptoms);

// A node that cannot catch up, because the others have pruned the blocks that it needs.
std::optional<Symptom> find_gap_symptom(const NodeState& state,
                                        const std::vector<NodeState>& states);

// Where one bad disk could cost history: too few archives, or old backups. Only blocks that no node has are serious.
Findings history_warnings(const std::vector<NodeState>& states);

// Empty unless the ledger records a loss.
std::string loss_line(const Context& context, const std::vector<NodeState>& states);

// Who lacks old blocks, who keeps them all, and which are lost; empty while every node has all.
std::string history_text(const Context& context, const std::vector<NodeState>& states);

boost::json::object history_json(const NodeState& state);

}  // namespace sanquan::cli
