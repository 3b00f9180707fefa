// `sanquan publish`: the next edition of a series, or a correction.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_publish_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
