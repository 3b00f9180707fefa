// The commands of this folder.
#pragma once

#include "client/cli/founding/plan_file.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_network_commands(Subcommand& app, Context& context);
void add_network_part_commands(Subcommand& network, Context& context);
void add_practice_command(Subcommand& app, Context& context);
void add_node_commands(Subcommand& app, Context& context);

void add_plan_command(Subcommand& network, Context& context);

// Call it after the command's other options: --plan excludes those that a plan settles.
void add_plan_option(Subcommand& command, const Context& context, fs::path& file);

// Replaces the options that a plan settles, if `file` names one.
Status apply_plan(const fs::path& file, NetworkOptions& options);

void add_recover_command(Subcommand& group, Context& context);

void add_refresh_command(Subcommand& network, Context& context);

// Call it after add_node_commands, which makes the group.
void add_renew_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
