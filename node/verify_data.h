// `sanquan-node verify-data DIR`: re-checks every byte of a data directory, alone and offline.
//
// Every block's digest, links, roots and certificate; every receipt and state root by executing all blocks again from
// genesis in a directory of its own; every current key and value of the state against that; every invariant over that
// whole state (contracts/invariants/whole_state.h). Of a node that began with a snapshot: every entry of that against the
// state root that the next block certifies, and the blocks from there on. Last the gateway's index, which is derived: that
// all of it can be read. Not the folder join: what a node is still fetching is none of its data yet. Opens DIR for reading
// only (shadow_directory.h): a read-only mount or a copy that belongs to the auditor will do.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "ledger/base/ids.h"
#include "ledger/base/result.h"

namespace sanquan::node {

struct DataReport {
    ChainId chain;
    Height
        began_at;  // executed again from here on: genesis, or the snapshot that the node began with
    Height height;
    Height proven_height;          // certificates prove the blocks up to here final
    bool is_start_proven = false;  // false until a certified block follows the snapshot
    StateRoot state_root;
    std::uint64_t state_ahead = 0;  // blocks that a crash left in the state log alone
    std::uint64_t transactions = 0;
    std::uint64_t keys = 0;
    std::uint64_t signatures = 0;
};

using BlockProgress = std::function<void(Height block, Height last)>;

// One sentence for each thing that the directory cannot prove, although an honest node may have left it so.
std::vector<std::string> unproven_parts(const DataReport& report);

// kDirectoryMissing, kDirectoryLocked (the node runs), kCorrupt, kStateMismatch, kCertificateInvalid, kBlockInvalid: the
// context names the block and what differs. kInvariantBreach: the data is what the chain's rules give, but the rules
// failed; the context names the invariant and the key. `scratch` is created for the repeated execution and removed afterwards.
Result<DataReport> verify_data(const std::filesystem::path& directory,
                               const std::filesystem::path& scratch,
                               const BlockProgress& progress = {});

}  // namespace sanquan::node
