// The records of the block store: keys and values of its KvStore, shared by BlockStore and
// BlockImport.
//
// Keys begin with one letter; numbers are big-endian, so that heights sort. docs/reference/data-on-disk.md has
// the table.
//   M                 "SQBS" ‖ version (4) ‖ hash algorithm (1); the version is 2 once pruned, else 1
//   H                 first height (8) ‖ last height (8) ‖ history frontier
//   b/c/r/d height    block · certificate · receipts · block digest; of an imported block the
//                     certificate may be empty, and the receipts are their root alone
//   i digest          height
//   t transaction id  height (8) ‖ index (4)
//   n level index     hash of a finished node of the history log
//   x key             the caller's own entries
//   J                 of an unfinished import, as H; the frontier is that before the first height
#pragma once

#include "ledger/store/block_store.h"

namespace sanquan {

Bytes number_key(char letter, std::uint64_t number);
Bytes bytes_key(char letter, ByteView bytes);
Bytes node_key(const MerkleNodePosition& position);

// The value of M.
Bytes encode_meta(HashAlgorithm hash, bool is_pruned = false);

// All records of the block but those of the history.
void put_block(KvBatch& batch, const FinalizedBlock& block);
// Erases the block's records but those of its transactions, and the nodes of the history that no later block needs.
void erase_block(KvBatch& batch, Height height, const BlockDigest& digest);
// kCorrupt; kHistoryPruned where the root alone is kept.
Result<std::vector<Bytes>> decode_receipts(ByteView bytes);
Bytes encode_receipts_root(const MerkleRoot& root);
// The root of either form; kCorrupt.
Result<MerkleRoot> decode_receipts_root(ByteView bytes, HashAlgorithm hash);

struct StoredHeights {
    Height first;
    Height last;
    MerkleFrontier frontier;
};
Bytes encode_heights(const StoredHeights& heights);
// kCorrupt, and what MerkleFrontier::decode refuses.
Result<StoredHeights> decode_heights(ByteView bytes);

// The history log as it was at `size` leaves, from its finished nodes; what `read` refuses.
Result<MerkleFrontier> load_frontier(HashAlgorithm hash, const MerkleNodeReader& read,
                                     std::uint64_t size);
// The finished nodes that the frontier stands on.
std::vector<MerkleNode> nodes_of(const MerkleFrontier& frontier);

}  // namespace sanquan
