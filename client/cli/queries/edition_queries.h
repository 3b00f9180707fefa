// `sanquan edition list` and `show`.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_edition_queries(Subcommand& group, Context& context);

}  // namespace sanquan::cli
