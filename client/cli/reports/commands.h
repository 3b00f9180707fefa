// The commands of this folder.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_case_commands(Subcommand& app, Context& context);
void add_report_commands(Subcommand& app, Context& context);
void add_trace_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
