// Points out what a command line probably does not mean: an unknown command, or a sum in minor units.
#pragma once

#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// A sentence with suggestions if a word stands where a command should, and otherwise nothing.
std::string unknown_command(const Context& context, const CLI::App& root, int argc,
                            const char* const* argv);

// 300:CNY is CNY 3.00. Programs rely on that, and people do not expect it.
void warn_of_minor_units(const Context& context, const CLI::App& command);

}  // namespace sanquan::cli
