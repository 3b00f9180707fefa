// What a repair may use of the node. It only reads the open stores.
#pragma once

#include <string>

#include "ledger/model/genesis.h"
#include "ledger/store/block_store.h"
#include "ledger/store/disk_file.h"
#include "ledger/store/state_store.h"
#include "node/scrub/block_source.h"

namespace sanquan::node {

struct RepairParts {
    std::string directory;
    const Genesis& genesis;
    const BlockStore& blocks;
    // Both are missing while the node opens, when only the state log is repaired.
    const StateStore* state = nullptr;
    BlockSource* source = nullptr;
    ReadPace goes_on = unpaced;  // kStopping once the node stops; it never waits
};

}  // namespace sanquan::node
