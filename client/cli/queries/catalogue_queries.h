// The commands that give the catalogue back. add_query_commands adds them.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// `sanquan asset search`.
void add_search_command(Subcommand& asset, Context& context);
// `sanquan export catalogue`.
void add_export_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
