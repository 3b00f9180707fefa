// The commands of this folder.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_status_commands(Subcommand& app, Context& context);
void add_doctor_command(Subcommand& app, Context& context);

void add_evidence_command(Subcommand& audit, Context& context);

}  // namespace sanquan::cli
