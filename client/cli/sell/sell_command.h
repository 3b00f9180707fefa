// `sanquan sell`: from a file to an open listing.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_sell_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
