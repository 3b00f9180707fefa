// `sanquan inspect`, which needs no ledger for a file. The main thread.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_inspect_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
