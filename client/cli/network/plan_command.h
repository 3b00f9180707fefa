// `sanquan network plan`, and the option --plan of the commands that found a network.
#pragma once

#include "client/cli/founding/plan_file.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_plan_command(Subcommand& network, Context& context);

// Call it after the command's other options: --plan excludes those that a plan settles.
void add_plan_option(Subcommand& command, const Context& context, fs::path& file);

// Replaces the options that a plan settles, if `file` names one.
Status apply_plan(const fs::path& file, NetworkOptions& options);

}  // namespace sanquan::cli
