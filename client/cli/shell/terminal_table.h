// Lets a command choose its columns before table() lays them out.
#pragma once

#include <string>
#include <vector>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Whether table() keeps these rows in a grid. Otherwise it makes a paragraph of each.
bool fits_terminal(const Context& context, const std::vector<std::vector<std::string>>& rows);

}  // namespace sanquan::cli
