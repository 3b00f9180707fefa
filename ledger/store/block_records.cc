#include "ledger/store/block_records.h"

#include <bit>

#include "ledger/base/limits.h"
#include "ledger/proof/big_endian.h"

namespace sanquan {
namespace {

constexpr std::string_view kMagic = "SQBS";
constexpr std::uint32_t kVersion = 1;
constexpr std::uint32_t kVersionPruned = 2;
constexpr std::size_t kReceiptsMax = limits::kTransactionsPerBlockMax;
constexpr std::size_t kFrontierHeadBytes = 1 + 8;  // of its encoding, before the hashes

// Stands where a list has its count.
constexpr std::uint32_t kRootAlone = ~std::uint32_t{0};

// receipts := count (4) ‖ (length (4) ‖ bytes)* | FF FF FF FF ‖ root (32)
Bytes encode_receipts(const std::vector<Bytes>& items) {
    std::size_t bytes = 4;
    for (const Bytes& item : items) {
        bytes += 4 + item.size();
    }
    Bytes out;
    out.reserve(bytes);
    append_u32(out, static_cast<std::uint32_t>(items.size()));
    for (const Bytes& item : items) {
        append_u32(out, static_cast<std::uint32_t>(item.size()));
        out.append(item);
    }
    return out;
}

// Complete subtrees of a log of `size` leaves, the largest first.
std::vector<MerkleNodePosition> peaks_of(std::uint64_t size) {
    std::vector<MerkleNodePosition> peaks;
    for (std::uint64_t begin = 0; begin < size;) {
        const std::uint64_t width = std::bit_floor(size - begin);
        const auto level = static_cast<std::uint32_t>(std::countr_zero(width));
        peaks.push_back({level, begin >> level});
        begin += width;
    }
    return peaks;
}

}  // namespace

Bytes number_key(char letter, std::uint64_t number) {
    Bytes key(1, letter);
    append_u64(key, number);
    return key;
}

Bytes bytes_key(char letter, ByteView bytes) {
    Bytes key(1, letter);
    key.append(bytes);
    return key;
}

Bytes node_key(const MerkleNodePosition& position) {
    Bytes key(1, 'n');
    key.push_back(static_cast<char>(position.level));
    append_u64(key, position.index);
    return key;
}

Bytes encode_meta(HashAlgorithm hash, bool is_pruned) {
    Bytes meta(kMagic);
    append_u32(meta, is_pruned ? kVersionPruned : kVersion);
    meta.push_back(static_cast<char>(hash));
    return meta;
}

void put_block(KvBatch& batch, const FinalizedBlock& block) {
    const std::uint64_t number = block.height.value;
    batch.put(number_key('b', number), block.block);
    batch.put(number_key('c', number), block.certificate);
    batch.put(number_key('r', number), encode_receipts(block.receipts));
    batch.put(number_key('d', number), block.digest.view());
    Bytes height;
    append_u64(height, number);
    batch.put(bytes_key('i', block.digest.view()), height);
    for (std::uint32_t i = 0; i < block.transactions.size(); ++i) {
        Bytes place = height;
        append_u32(place, i);
        batch.put(bytes_key('t', block.transactions[i].view()), place);
    }
    for (const auto& [key, entry] : block.extra) {
        batch.put(bytes_key('x', key), entry);
    }
}

void erase_block(KvBatch& batch, Height height, const BlockDigest& digest) {
    if (height.value > 0) {
        for (const char letter : {'b', 'c', 'r', 'd'}) {
            batch.erase(number_key(letter, height.value));
        }
        batch.erase(bytes_key('i', digest.view()));
    }
    // Each node that this block finished stands in for its two children from now on.
    std::uint32_t level = 0;
    for (std::uint64_t index = height.value; index % 2 == 1; index /= 2, ++level) {
        batch.erase(node_key({level, index - 1}));
        batch.erase(node_key({level, index}));
    }
}

Bytes encode_receipts_root(const MerkleRoot& root) {
    Bytes out;
    append_u32(out, kRootAlone);
    out.append(root.view());
    return out;
}

Result<MerkleRoot> decode_receipts_root(ByteView bytes, HashAlgorithm hash) {
    if (bytes.size() == 4 + kDigestBytes && load_u32(bytes) == kRootAlone) {
        return MerkleRoot::from_bytes(bytes.substr(4));
    }
    SANQUAN_TRY_ASSIGN(const std::vector<Bytes> receipts, decode_receipts(bytes));
    return merkle_root_of_leaves(hash, receipts);
}

Result<std::vector<Bytes>> decode_receipts(ByteView bytes) {
    if (bytes.size() == 4 + kDigestBytes && load_u32(bytes) == kRootAlone) {
        return fail(Code::kHistoryPruned, "the block was not executed here: the node began later");
    }
    if (bytes.size() < 4 || load_u32(bytes) > kReceiptsMax) {
        return fail(Code::kCorrupt, "a list of receipts is damaged");
    }
    std::vector<Bytes> items(load_u32(bytes));
    bytes.remove_prefix(4);
    for (Bytes& item : items) {
        if (bytes.size() < 4 || load_u32(bytes) > bytes.size() - 4) {
            return fail(Code::kCorrupt, "a list of receipts is cut off");
        }
        item = Bytes(bytes.substr(4, load_u32(bytes)));
        bytes.remove_prefix(4 + item.size());
    }
    if (!bytes.empty()) {
        return fail(Code::kCorrupt, "bytes follow a list of receipts");
    }
    return items;
}

Bytes encode_heights(const StoredHeights& heights) {
    Bytes out;
    append_u64(out, heights.first.value);
    append_u64(out, heights.last.value);
    out.append(heights.frontier.encode());
    return out;
}

Result<StoredHeights> decode_heights(ByteView bytes) {
    if (bytes.size() < 16) {
        return fail(Code::kCorrupt, "the block store's heights are damaged");
    }
    SANQUAN_TRY_ASSIGN(MerkleFrontier frontier, MerkleFrontier::decode(bytes.substr(16)));
    StoredHeights heights{Height{load_u64(bytes)}, Height{load_u64(bytes.substr(8))},
                          std::move(frontier)};
    if (heights.first > heights.last) {
        return fail(Code::kCorrupt, "the block store's heights are damaged");
    }
    return heights;
}

Result<MerkleFrontier> load_frontier(HashAlgorithm hash, const MerkleNodeReader& read,
                                     std::uint64_t size) {
    Bytes encoded(1, static_cast<char>(hash));
    append_u64(encoded, size);
    for (const MerkleNodePosition& peak : peaks_of(size)) {
        SANQUAN_TRY_ASSIGN(const Digest digest, read(peak));
        encoded.append(digest.view());
    }
    return MerkleFrontier::decode(encoded);
}

std::vector<MerkleNode> nodes_of(const MerkleFrontier& frontier) {
    const Bytes encoded = frontier.encode();
    std::vector<MerkleNode> nodes;
    std::size_t at = kFrontierHeadBytes;
    for (const MerkleNodePosition& peak : peaks_of(frontier.size())) {
        nodes.push_back({peak, *Digest::from_bytes(ByteView(encoded).substr(at, kDigestBytes))});
        at += kDigestBytes;
    }
    return nodes;
}

}  // namespace sanquan
