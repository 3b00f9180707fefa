// `sanquan watch`, and its events about nodes.
#pragma once

#include <vector>

#include "client/cli/queries/node_status.h"
#include "client/notices/watch_state.h"

namespace sanquan::cli {

void add_watch_command(Subcommand& app, Context& context);

// Asks the nodes. One whose state root differs from the others' counts as diverged, whatever it says.
std::vector<NodeState> load_health(const std::vector<client::NodeAddress>& addresses);

// Announces each node whose condition has changed.
void note_health(const Context& context, const std::vector<NodeState>& nodes, TimeMs now,
                 notices::WatchState& state);

}  // namespace sanquan::cli
