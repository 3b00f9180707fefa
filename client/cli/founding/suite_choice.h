// The founders' choice of a suite: its option, and what it means in genesis.
#pragma once

#include "client/cli/founding/network_files.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Adds --suite. Call it after --hash, which it excludes, and before --plan, which excludes it.
void add_suite_option(Subcommand& command, const Context& context, Suite& suite);

// Sets the hash and the admitted key algorithms, and adds the suite's parameter; kGenesisInvalid.
Status set_algorithms(const NetworkOptions& options, wire::Genesis& genesis);

}  // namespace sanquan::cli
