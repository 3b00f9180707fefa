// `sanquan console`: the web console on 127.0.0.1, where a browser needs no trusted certificate.
#pragma once

#include <filesystem>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Adds the command to the program.
void add_console_command(Subcommand& app, Context& context);

// Tells a person how to open the console of the nodes in `directory`, if one is installed.
void show_console_address(const Context& context, const std::filesystem::path& directory,
                          const client::Profile& profile);

}  // namespace sanquan::cli
