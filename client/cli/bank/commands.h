// The commands of `sanquan bank`. The table of operations has made the group.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_bank_commands(Subcommand& app, Context& context);

// Its parts.
void add_bank_import_command(Subcommand& group, Context& context);
void add_bank_payout_commands(Subcommand& group, Context& context);
void add_bank_line_commands(Subcommand& group, Context& context);
void add_bank_mending_commands(Subcommand& group, Context& context);
void add_bank_member_commands(Subcommand& group, Context& context);
void add_bank_account_command(Subcommand& group, Context& context);

}  // namespace sanquan::cli
