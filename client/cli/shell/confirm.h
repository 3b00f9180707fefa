// Yes-or-no questions to the person at the terminal. Scripts are never asked.
#pragma once

#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Whether standard input and standard error are a terminal, and --json is off.
bool can_ask(const Context& context);

// Prints the question with "[y/N]" and reads one line. Only "y", "yes" and "是" agree.
bool ask_yes(const std::string& question);

}  // namespace sanquan::cli
