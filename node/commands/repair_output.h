// What `sanquan-node repair` prints, for people and for programs.
#pragma once

#include <string>
#include <vector>

#include "node/repair/archive_repair.h"

namespace sanquan::node {

// Quoted if a shell would otherwise change it.
std::string shell_word(const std::string& word);

// The table of which source has which blocks.
std::string holdings_text(const std::vector<Holding>& holdings);

// `command` repeats the repair, without --dry-run and --json.
std::string repair_text(const RepairReport& report, const std::string& command);
std::string repair_json(const RepairReport& report, const std::string& command);

}  // namespace sanquan::node
