// Lets a title stand where an asset or a listing is expected (docs/reference/command-line.md).
// Titles are replaced before the command runs, so commands see only ids.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Says so in the help of each such option, and gives --yes to the commands that need it to agree to a match.
void offer_titles(CLI::App& root, const Context& context);

// Replaces the titles of the parsed line, and shows each match. kNotFound, kBadRequest if several fit, kNotConfirmed.
Status replace_titles(CLI::App& root, Context& context);

}  // namespace sanquan::cli
