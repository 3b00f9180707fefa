// The commands of this folder.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_prove_command(Subcommand& app, Context& context);
void add_verify_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
