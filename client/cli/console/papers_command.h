// `sanquan papers`: the files that travel with a task, for those who work without a browser.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_papers_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
