// The commands of this folder.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_backup_commands(Subcommand& app, Context& context);

}  // namespace sanquan::cli
