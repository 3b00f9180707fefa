// Makes the records again that salvaged tables of the block store have lost.
//
// Blocks and certificates come from peers, and must match the digests that this node holds. Receipts come from executing
// the block again, and must match the next header. The indexes and the history follow from the blocks.
#pragma once

#include <memory>
#include <vector>

#include "ledger/store/leveldb_losses.h"
#include "node/scrub/repair_parts.h"
#include "node/scrub/staged_repair.h"

namespace sanquan::node {

// `copy` is a private copy of the block store with the salvaged tables, and it receives the changes too. It was taken
// after the node's store held the blocks from `first` to `last`. An error says what cannot be made again.
Result<std::vector<RecordChange>> restore_block_records(const RepairParts& parts,
                                                        std::unique_ptr<KvStore> copy,
                                                        const LostSpans& lost, Height first,
                                                        Height last);

}  // namespace sanquan::node
