// `sanquan case`: opens, lists, shows, hands over, closes and saves a supervisor's cases.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_case_commands(Subcommand& app, Context& context);

}  // namespace sanquan::cli
