// What `sanquan-node restore` says before it copies a backup from which the node could not catch up.
#pragma once

#include <filesystem>
#include <string>

#include "node/base/config.h"

namespace sanquan::node {

struct GapCheck {
    std::string config_file;
    std::string backup;
    bool allows_gap = false;
};

// Warns on standard error. Only a person at a terminal is asked, and only a refusal fails: kHistoryPruned.
// Returns the command that can fill the gap, or nothing if there is none.
Result<std::string> check_restore_gap(const NodeConfig& config, const GapCheck& check,
                                      const std::filesystem::path& scratch);

}  // namespace sanquan::node
