// BlockImport: fills an empty block store from the newest block down, for a node that begins with a
// snapshot.
//
// The blocks before the snapshot are there for their transactions' ids, which keep those from being
// executed again, and for peers that catch up. The caller has checked them. Until finish() BlockStore finds
// no height in the store; whatever a crash leaves, open() goes on from there. Single-threaded.
#pragma once

#include "ledger/store/block_records.h"

namespace sanquan {

struct PastBlock {
    FinalizedBlock block;      // perhaps without certificate
    MerkleRoot receipts_root;  // as the next header has it
    bool has_receipts = false;
};

class BlockImport {
  public:
    // kCorrupt, kIo.
    static Result<std::unique_ptr<BlockImport>> open(std::unique_ptr<KvStore> kv,
                                                     HashAlgorithm hash);

    // Of the blocks that are here; nothing at the beginning.
    [[nodiscard]] std::optional<Height> first_height() const;
    // One of them; kCorrupt, kIo.
    [[nodiscard]] Result<Bytes> block(Height height) const;

    // Takes blocks that end right below the first one, in ascending order, durably. `before` is the
    // history of all blocks below them. kIo.
    Status add(const std::vector<PastBlock>& blocks, const MerkleFrontier& before);
    // Makes it a store that goes on after its last block; `history` is what the log must be up to
    // there. kCorrupt when the blocks lead elsewhere; kIo.
    Status finish(const FinalizedBlock& genesis, const MerkleTreeHead& history);

  private:
    BlockImport(std::unique_ptr<KvStore> kv, HashAlgorithm hash)
        : kv_(std::move(kv)), hash_(hash) {}

    std::unique_ptr<KvStore> kv_;
    HashAlgorithm hash_;
    std::optional<StoredHeights> here_;  // its frontier is that before the first block
};

}  // namespace sanquan
