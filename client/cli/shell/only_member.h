// Spares `--as` in a profile that holds the keys of one organisation (docs/reference/command-line.md).
#pragma once

#include <stdexcept>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// --as is required, and several organisations have keys here. The text names them, in the user's language.
struct MemberNeeded : std::runtime_error {
    using std::runtime_error::runtime_error;
};

// Gives the chosen command its --as. The parser must have read the line, but not yet checked what is required.
// Throws MemberNeeded, because only an exception stops the parser.
void act_as_only_member(CLI::App& root, Context& context);

// After a command has failed: if no key here belongs to its --as, says whose keys there are. The name may be mistyped.
void point_out_unknown_member(CLI::App& root, Context& context);

}  // namespace sanquan::cli
