// Begins a ledger after lost blocks, with a snapshot from a folder whose state log still reaches back that far.
#pragma once

#include <optional>

#include "ledger/proof/merkle_log.h"
#include "node/repair/rebuild.h"

namespace sanquan::node {

struct LateStart {
    std::filesystem::path folder;
    FinalizedBlock block;    // the first one, which has a certificate of its own
    BlockHeader next;        // names the block's state, receipts and history
    MerkleFrontier history;  // of the blocks before it
    std::vector<std::pair<Bytes, Bytes>> epoch_ends;
};

// The earliest start from `lowest` on that any folder allows.
std::optional<LateStart> find_late_start(const RebuildParts& parts, Height lowest,
                                         const std::filesystem::path& scratch);

Status begin_late(const RebuildParts& parts, const LateStart& start,
                  const std::filesystem::path& scratch);

}  // namespace sanquan::node
