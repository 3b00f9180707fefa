// The commands of a buyer of calls.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli::call {

void add_call_command(Subcommand& app, Context& context);
void add_proxy_command(Subcommand& app, Context& context);
void add_meters_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli::call
