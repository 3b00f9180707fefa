// Chooses the repair for each kind of damaged file.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/store/file_check.h"
#include "node/scrub/repair_parts.h"

namespace sanquan::node {

struct RepairOutcome {
    bool must_reopen = false;  // a repair is staged
    std::map<std::string, std::string>
        reasons;  // why a file stays damaged, and what to do; by its path
};

// Without `may_reopen`, it repairs only what needs no reopening of the node.
RepairOutcome repair_files(const RepairParts& parts, const std::vector<StoredFile>& damaged,
                           bool may_reopen);

}  // namespace sanquan::node
