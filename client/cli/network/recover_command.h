// `sanquan node recover`: sets a node up again after its machine was lost together with its keys.
//
// The organisation's signing key replaces the node's keys and address in one transaction (docs/operating/recover.md).
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_recover_command(Subcommand& group, Context& context);

}  // namespace sanquan::cli
