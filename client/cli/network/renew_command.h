// `sanquan node renew-certificate`: a new certificate for the same key, which the running node loads.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Call it after add_node_commands, which makes the group.
void add_renew_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
