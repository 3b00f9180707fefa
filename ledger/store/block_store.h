// BlockStore: finalized blocks, their certificates and receipts, and the indexes over them, on a
// KvStore.
//
// One synced batch for what becomes final at once: after a crash a block is there with everything
// that belongs to it, or not at all. The caller syncs the state log first, so the block store is at
// most behind it (design D6). Where a node began with a snapshot (block_import.h) the blocks begin
// late, and pruning moves their beginning on: what lies before is kHistoryPruned, but for genesis.
// Key layout: block_records.h. Reads and prune() are thread-safe beside the one thread that appends.
#pragma once

#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "ledger/base/ids.h"
#include "ledger/crypto/digest.h"
#include "ledger/proof/merkle_log.h"
#include "ledger/store/absent_transactions.h"
#include "ledger/store/kv_store.h"

namespace sanquan {

struct FinalizedBlock {
    Height height;
    BlockDigest digest;
    Bytes block;                              // canonical block bytes
    Bytes certificate;                        // finalization of this block or of a descendant
    std::vector<Bytes> receipts;              // one per transaction, in block order
    std::vector<TransactionId> transactions;  // in block order
    // The caller's own index entries; they live in a key space of their own.
    std::vector<std::pair<Bytes, Bytes>> extra;
};

struct TransactionPlace {
    Height height;
    std::uint32_t index = 0;
    bool operator==(const TransactionPlace&) const = default;
};

// The oldest blocks, to be dropped.
struct BlockDrop {
    Height first;                                // the first block that stays
    std::vector<TransactionId> transactions;     // of all that go
    std::vector<std::pair<Bytes, Bytes>> extra;  // what the caller keeps in their place
};

class BlockStore {
  public:
    // Reads the height; checks the format version. An empty store stands before its first block.
    // kCorrupt, kUnsupported.
    static Result<std::unique_ptr<BlockStore>> open(std::unique_ptr<KvStore> kv,
                                                    HashAlgorithm hash);
    // With the hash algorithm that the store itself records, for who does not know the chain yet.
    // kCorrupt, kUnsupported.
    static Result<std::unique_ptr<BlockStore>> open_recorded(std::unique_ptr<KvStore> kv);

    // Height of the last block; nothing before the first.
    [[nodiscard]] std::optional<Height> height() const;
    // From which on blocks follow each other without a gap.
    [[nodiscard]] std::optional<Height> first_height() const;

    // Appends the next blocks, all or none, durable on return. Asserts that heights follow each
    // other. After an error: stop.
    Status append(std::span<const FinalizedBlock> blocks);
    Status append(const FinalizedBlock& block) { return append(std::span(&block, 1)); }

    // Drops blocks with all that belongs to them in one synced batch; genesis stays. From then on the releases that
    // cannot prune refuse the store. After an error: stop.
    Status prune(const BlockDrop& drop);
    // Gives the room of the dropped blocks back to the file system; it may take long.
    void compact();
    // The first height if blocks were ever dropped here, else 0.
    [[nodiscard]] Height pruned_to() const;
    [[nodiscard]] bool is_damaged() const { return kv_->is_damaged(); }

    // kNotFound, kHistoryPruned, kCorrupt, kIo for all getters.
    [[nodiscard]] Result<Bytes> block(Height height) const;
    [[nodiscard]] Result<Bytes> certificate(Height height) const;
    [[nodiscard]] Result<std::vector<Bytes>> receipts(Height height) const;
    // Also where the receipts are not there, because the block was not executed here.
    [[nodiscard]] Result<MerkleRoot> receipts_root(Height height) const;
    [[nodiscard]] Result<BlockDigest> digest(Height height) const;
    [[nodiscard]] Result<Height> find_block(const BlockDigest& digest) const;
    [[nodiscard]] Result<TransactionPlace> find_transaction(const TransactionId& id) const;
    [[nodiscard]] Result<std::optional<Bytes>> extra(ByteView key) const;
    // As KvStore::scan, over the extra entries; keys as the caller gave them.
    [[nodiscard]] Result<std::vector<std::pair<Bytes, Bytes>>> scan_extra(KvRange range) const;

    // The RFC 6962 log of all block digests, in order of height; leaf = merkle_leaf_hash of the 32
    // digest bytes.
    [[nodiscard]] MerkleTreeHead history() const;
    // Where the executor goes on appending, in memory, for blocks that are not final yet.
    [[nodiscard]] MerkleFrontier history_frontier() const;
    // The log as it was when it had `size` digests.
    [[nodiscard]] Result<MerkleFrontier> history_frontier(std::uint64_t size) const;
    // Root over the first `size` digests, and proofs within it (ledger/proof/merkle_log.h);
    // kNotFound above history().size, kHistoryPruned.
    [[nodiscard]] Result<MerkleRoot> history_root(std::uint64_t size) const;
    [[nodiscard]] Result<MerkleProof> history_inclusion(std::uint64_t index,
                                                        std::uint64_t size) const;
    [[nodiscard]] Result<MerkleProof> history_consistency(std::uint64_t older,
                                                          std::uint64_t newer) const;

    // Re-checks everything that the store can check by itself: each height has its parts, the
    // indexes point back, the history log recomputes. Where the index of transactions leads is the
    // caller's question: their ids stand in the blocks. kCorrupt with the first thing found.
    [[nodiscard]] Status verify() const;

  private:
    BlockStore(std::unique_ptr<KvStore> kv, HashAlgorithm hash);
    Status load();
    [[nodiscard]] Result<Bytes> value(const Bytes& key) const;
    [[nodiscard]] Result<Bytes> part(char letter, Height height) const;
    [[nodiscard]] Result<Digest> history_node(const MerkleNodePosition& position) const;
    [[nodiscard]] Status check_history_size(std::uint64_t size) const;
    // How many transactions the block has.
    [[nodiscard]] Result<std::size_t> verify_block(Height height, MerkleFrontier& history) const;
    [[nodiscard]] Status verify_transaction_index(std::uint64_t transactions) const;

    std::unique_ptr<KvStore> kv_;
    HashAlgorithm hash_;
    std::mutex write_mutex_;    // held around every write, and taken before mutex_
    bool is_broken_ = false;    // nobody knows which blocks a failed prune() left
    mutable std::mutex mutex_;  // guards what follows
    bool is_pruned_ = false;
    std::optional<Height> first_;
    std::optional<Height> last_;
    MerkleFrontier frontier_;
    mutable AbsentTransactions absent_;
};

}  // namespace sanquan
