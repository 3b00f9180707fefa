// `sanquan network refresh`: brings the nodes of client.toml up to date from the ledger's register.
//
// SECURITY: the register decides whom this profile trusts next, so enough of the validators that it pins now must agree on it.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_refresh_command(Subcommand& network, Context& context);

}  // namespace sanquan::cli
