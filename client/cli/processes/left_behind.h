// Finds the programs of a network whose folder was deleted while they ran, together with their pid files.
#pragma once

#include <vector>

#include "client/cli/processes/background.h"

namespace sanquan::cli {

// Empty while `directory` holds a network. A program counts only if its command line names the folder, and it writes
// to a deleted log there. So the programs of a folder that was only moved are left alone.
std::vector<Background> programs_left_behind(const fs::path& directory);

}  // namespace sanquan::cli
