// Repairs damaged tables of the block store or of the tombstones, beside the running node.
//
// Each table is written again without its bad blocks. A private copy of the database, made of hard links, then shows
// which records are really gone. Nothing is staged unless all of them could be made again.
#pragma once

#include <vector>

#include "ledger/store/file_check.h"
#include "node/scrub/repair_parts.h"

namespace sanquan::node {

// The tables are of one store. The repair takes effect when the node reopens (staged_repair.h).
Status stage_table_repair(const RepairParts& parts, const std::vector<StoredFile>& tables);

}  // namespace sanquan::node
