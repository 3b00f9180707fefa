// The commands of this folder.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_apply_command(Subcommand& app, Context& context);
void add_approve_command(Subcommand& app, Context& context);
void add_desensitise_command(Subcommand& asset, Context& context);
void add_join_command(Subcommand& app, Context& context);
void add_team_join_command(Subcommand& app, Context& context);
void add_tariff_command(Subcommand& market, Context& context);

// Approves for the offices until the process is stopped; kBadRequest unless the profile is that of a practice network.
Status run_practice_offices(Context& context);

}  // namespace sanquan::cli
