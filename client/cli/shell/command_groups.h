// Who uses which command, for the list in `sanquan --help`. Every top-level command belongs to exactly one group.
#pragma once

#include <vector>

namespace sanquan::cli {

struct CommandGroup {
    const char* english;
    const char* chinese;
    std::vector<const char*> commands;
};

// The groups and their commands in the order of the help page, the everyday ones first.
std::vector<CommandGroup> command_groups();

}  // namespace sanquan::cli
