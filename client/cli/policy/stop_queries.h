// `sanquan stops list`.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_stop_queries(Subcommand& app, Context& context);

}  // namespace sanquan::cli
