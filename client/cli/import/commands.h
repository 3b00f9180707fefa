// The commands of this folder.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_import_commands(Subcommand& app, Context& context);
void add_import_trades_command(Subcommand& importer, Context& context);

}  // namespace sanquan::cli
