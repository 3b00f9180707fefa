// The commands of this folder.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_submit_commands(Subcommand& app, Context& context);
void add_key_commands(Subcommand& app, Context& context);
void add_raw_commands(Subcommand& app, Context& context);
void add_sign_commands(Subcommand& app, Context& context);
void add_operation_commands(Subcommand& app, Context& context);
void add_loss_command(Subcommand& app, Context& context);
void add_upgrade_command(Subcommand& app, Context& context);

// add_operation_commands calls these, which are not built from its table.
void add_delist_command(Subcommand& app, Context& context);
void add_edition_commands(Subcommand& app, Context& context);
void add_offer_command(Subcommand& app, Context& context);
void add_refund_command(Subcommand& app, Context& context);
void add_team_commands(Subcommand& app, Context& context);

}  // namespace sanquan::cli
