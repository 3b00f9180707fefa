#include "ledger/store/block_store.h"

#include "ledger/base/assert.h"
#include "ledger/proof/big_endian.h"
#include "ledger/state/read_meter.h"
#include "ledger/store/block_records.h"

namespace sanquan {
namespace {

tl::unexpected<Error> no_such_record() {
    return fail(Code::kNotFound, "the block store has no such record");
}

}  // namespace

BlockStore::BlockStore(std::unique_ptr<KvStore> kv, HashAlgorithm hash)
    : kv_(std::move(kv)), hash_(hash), frontier_(hash) {}

Result<std::unique_ptr<BlockStore>> BlockStore::open(std::unique_ptr<KvStore> kv,
                                                     HashAlgorithm hash) {
    std::unique_ptr<BlockStore> store(new BlockStore(std::move(kv), hash));
    SANQUAN_TRY(store->load());
    return store;
}

Result<std::unique_ptr<BlockStore>> BlockStore::open_recorded(std::unique_ptr<KvStore> kv) {
    SANQUAN_TRY_ASSIGN(const std::optional<Bytes> found, kv->get("M"));
    for (const HashAlgorithm hash : {HashAlgorithm::kSha256, HashAlgorithm::kSm3}) {
        if (found == encode_meta(hash) || found == encode_meta(hash, /*is_pruned=*/true)) {
            return open(std::move(kv), hash);
        }
    }
    return fail(found ? Code::kUnsupported : Code::kCorrupt,
                "the block store does not say which version and hash algorithm it is of");
}

Status BlockStore::load() {
    const Bytes meta = encode_meta(hash_);
    SANQUAN_TRY_ASSIGN(const std::optional<Bytes> found, kv_->get("M"));
    SANQUAN_TRY_ASSIGN(const std::optional<Bytes> heights, kv_->get("H"));
    if (!found) {
        if (heights) {
            return fail(Code::kCorrupt, "the block store has lost the record of its version");
        }
        KvBatch batch;
        batch.put("M", meta);
        return kv_->write(batch, /*sync=*/true);
    }
    is_pruned_ = *found == encode_meta(hash_, /*is_pruned=*/true);
    if (*found != meta && !is_pruned_) {
        return fail(Code::kUnsupported, "the block store is of another version or hash algorithm");
    }
    if (!heights) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(StoredHeights stored, decode_heights(*heights));
    // The history is longer than the blocks where these begin with a snapshot.
    if (stored.frontier.size() < stored.last.value - stored.first.value + 1) {
        return fail(Code::kCorrupt, "the block store's heights and history disagree");
    }
    first_ = stored.first;
    last_ = stored.last;
    frontier_ = std::move(stored.frontier);
    return {};
}

std::optional<Height> BlockStore::height() const {
    const std::lock_guard lock(mutex_);
    return last_;
}

std::optional<Height> BlockStore::first_height() const {
    const std::lock_guard lock(mutex_);
    return first_;
}

Status BlockStore::append(std::span<const FinalizedBlock> blocks) {
    SANQUAN_ASSERT(!blocks.empty());
    const std::lock_guard writing(write_mutex_);
    if (is_broken_) {
        return fail(Code::kIo, "the block store failed before; the node must stop");
    }
    std::optional<Height> last = height();
    MerkleFrontier frontier = frontier_;
    KvBatch batch;
    for (const FinalizedBlock& block : blocks) {
        SANQUAN_ASSERT(!last || block.height == last->next());
        last = block.height;
        const Digest leaf = merkle_leaf_hash(hash_, block.digest.view());
        for (const MerkleNode& node : frontier.append(leaf)) {
            batch.put(node_key(node.position), node.digest.view());
        }
        put_block(batch, block);
    }
    const Height first = first_height().value_or(blocks.front().height);
    batch.put("H", encode_heights({first, *last, frontier}));
    SANQUAN_TRY(kv_->write(batch, /*sync=*/true));
    const std::lock_guard lock(mutex_);
    for (const FinalizedBlock& block : blocks) {
        for (const TransactionId& id : block.transactions) {
            absent_.remove(id);
        }
    }
    first_ = first;
    last_ = last;
    frontier_ = std::move(frontier);
    return {};
}

Status BlockStore::prune(const BlockDrop& drop) {
    const Height before = first_height().value_or(Height{});
    SANQUAN_ASSERT(before < drop.first && drop.first <= height());
    KvBatch batch;
    for (Height gone = before; gone < drop.first; gone = gone.next()) {
        SANQUAN_TRY_ASSIGN(const BlockDigest found, digest(gone));
        erase_block(batch, gone, found);
    }
    for (const TransactionId& id : drop.transactions) {
        batch.erase(bytes_key('t', id.view()));
    }
    for (const auto& [key, entry] : drop.extra) {
        batch.put(bytes_key('x', key), entry);
    }
    batch.put("M", encode_meta(hash_, /*is_pruned=*/true));
    const std::lock_guard writing(write_mutex_);
    {
        // ORDER: before the write, so that no reader takes a dropped block for one that never was.
        const std::lock_guard lock(mutex_);
        first_ = drop.first;
        is_pruned_ = true;
        batch.put("H", encode_heights({drop.first, *last_, frontier_}));
    }
    Status written = kv_->write(batch, /*sync=*/true);
    is_broken_ = is_broken_ || !written;
    return written;
}

void BlockStore::compact() {
    // The other records are small, and LevelDB's own compactions get to them.
    for (const char letter : {'b', 'c', 'r'}) {
        kv_->compact(number_key(letter, 1), number_key(letter, pruned_to().value));
    }
}

Height BlockStore::pruned_to() const {
    const std::lock_guard lock(mutex_);
    return is_pruned_ ? first_.value_or(Height{}) : Height{};
}

Result<Bytes> BlockStore::value(const Bytes& key) const {
    SANQUAN_TRY_ASSIGN(std::optional<Bytes> found, kv_->get(key));
    if (!found) {
        return no_such_record();
    }
    count_read(found->size());
    return *std::move(found);
}

Result<Bytes> BlockStore::part(char letter, Height height) const {
    Result<Bytes> found = value(number_key(letter, height.value));
    // Damage cannot have taken a block that the store does not keep.
    if (!found && found.error().code == Code::kCorrupt && height.value > 0 &&
        (height < first_height() || height > this->height())) {
        found = no_such_record();
    }
    if (!found && found.error().code == Code::kNotFound && height < first_height()) {
        return fail(Code::kHistoryPruned,
                    "the blocks of this node begin at " + std::to_string(first_height()->value));
    }
    return found;
}

Result<Bytes> BlockStore::block(Height height) const { return part('b', height); }

Result<Bytes> BlockStore::certificate(Height height) const {
    SANQUAN_TRY_ASSIGN(Bytes bytes, part('c', height));
    return !bytes.empty() || height.value == 0
               ? Result<Bytes>(std::move(bytes))
               : fail(Code::kHistoryPruned, "the block came without a certificate");
}

Result<std::vector<Bytes>> BlockStore::receipts(Height height) const {
    SANQUAN_TRY_ASSIGN(const Bytes bytes, part('r', height));
    return decode_receipts(bytes);
}

Result<MerkleRoot> BlockStore::receipts_root(Height height) const {
    SANQUAN_TRY_ASSIGN(const Bytes bytes, part('r', height));
    return decode_receipts_root(bytes, hash_);
}

Result<BlockDigest> BlockStore::digest(Height height) const {
    SANQUAN_TRY_ASSIGN(const Bytes bytes, part('d', height));
    return BlockDigest::from_bytes(bytes);
}

Result<Height> BlockStore::find_block(const BlockDigest& digest) const {
    SANQUAN_TRY_ASSIGN(const Bytes bytes, value(bytes_key('i', digest.view())));
    if (bytes.size() != 8) {
        return fail(Code::kCorrupt, "the index of block digests is damaged");
    }
    return Height{load_u64(bytes)};
}

Result<TransactionPlace> BlockStore::find_transaction(const TransactionId& id) const {
    std::unique_lock lock(mutex_);
    if (absent_.contains(id)) {
        return no_such_record();
    }
    const std::optional<Height> last = last_;
    lock.unlock();
    Result<Bytes> found = value(bytes_key('t', id.view()));
    if (!found) {
        lock.lock();
        // ORDER: a block that was appended during the read may hold the id.
        if (found.error().code == Code::kNotFound && last_ == last) {
            absent_.add(id);
        }
        return tl::unexpected(std::move(found.error()));
    }
    const Bytes& bytes = *found;
    if (bytes.size() != 12) {
        return fail(Code::kCorrupt, "the index of transactions is damaged");
    }
    return TransactionPlace{Height{load_u64(bytes)}, load_u32(ByteView(bytes).substr(8))};
}

Result<std::optional<Bytes>> BlockStore::extra(ByteView key) const {
    return kv_->get(bytes_key('x', key));
}

Result<std::vector<std::pair<Bytes, Bytes>>> BlockStore::scan_extra(KvRange range) const {
    range.prefix.insert(range.prefix.begin(), 'x');
    if (!range.after.empty()) {
        range.after.insert(range.after.begin(), 'x');
    }
    SANQUAN_TRY_ASSIGN(auto found, kv_->scan(range));
    for (auto& [key, entry] : found) {
        key.erase(0, 1);
    }
    return found;
}

MerkleFrontier BlockStore::history_frontier() const {
    const std::lock_guard lock(mutex_);
    return frontier_;
}

MerkleTreeHead BlockStore::history() const {
    const std::lock_guard lock(mutex_);
    return frontier_.head();
}

Result<Digest> BlockStore::history_node(const MerkleNodePosition& position) const {
    const Result<Bytes> bytes = value(node_key(position));
    if (!bytes && bytes.error().code == Code::kNotFound &&
        Height{position.index << position.level} < first_height()) {
        return fail(Code::kHistoryPruned, "the history of this node begins later");
    }
    SANQUAN_TRY(bytes);
    return Digest::from_bytes(*bytes);
}

Result<MerkleFrontier> BlockStore::history_frontier(std::uint64_t size) const {
    SANQUAN_TRY(check_history_size(size));
    return load_frontier(
        hash_, [this](const auto& position) { return history_node(position); }, size);
}

Status BlockStore::check_history_size(std::uint64_t size) const {
    if (size > history().size) {
        return fail(Code::kNotFound, "the history log has fewer blocks");
    }
    return {};
}

Result<MerkleRoot> BlockStore::history_root(std::uint64_t size) const {
    SANQUAN_TRY(check_history_size(size));
    return log_root(hash_, [this](const auto& position) { return history_node(position); }, size);
}

Result<MerkleProof> BlockStore::history_inclusion(std::uint64_t index, std::uint64_t size) const {
    SANQUAN_TRY(check_history_size(size));
    return log_inclusion_proof(
        hash_, [this](const auto& position) { return history_node(position); }, index, size);
}

Result<MerkleProof> BlockStore::history_consistency(std::uint64_t older,
                                                    std::uint64_t newer) const {
    SANQUAN_TRY(check_history_size(newer));
    return log_consistency_proof(
        hash_, [this](const auto& position) { return history_node(position); }, older, newer);
}

Result<std::size_t> BlockStore::verify_block(Height height, MerkleFrontier& history) const {
    const std::string at = " at height " + std::to_string(height.value);
    SANQUAN_TRY(block(height));
    SANQUAN_TRY(part('c', height));
    SANQUAN_TRY(receipts_root(height));
    SANQUAN_TRY_ASSIGN(const BlockDigest found, digest(height));
    SANQUAN_TRY_ASSIGN(const Height back, find_block(found));
    if (back != height) {
        return fail(Code::kCorrupt, "the index of block digests points elsewhere" + at);
    }
    for (const MerkleNode& node : history.append(merkle_leaf_hash(hash_, found.view()))) {
        SANQUAN_TRY_ASSIGN(const Digest stored, history_node(node.position));
        if (stored != node.digest) {
            return fail(Code::kCorrupt, "a node of the history log is wrong" + at);
        }
    }
    const auto all = receipts(height);
    // Of an imported block their root alone is here, and its entries are the caller's question.
    return all ? all->size() : 0;
}

// An entry for each transaction, each with a place that exists.
Status BlockStore::verify_transaction_index(std::uint64_t transactions) const {
    const std::optional<Height> first = first_height();
    const std::optional<Height> last = height();
    std::uint64_t entries = 0;
    KvRange range{"t", {}, 1'000, false};
    for (;;) {
        SANQUAN_TRY_ASSIGN(const auto page, kv_->scan(range));
        for (const auto& [key, entry] : page) {
            if (key.size() != 1 + kDigestBytes || entry.size() != 12 || !last ||
                load_u64(entry) > last->value || load_u64(entry) < first->value) {
                return fail(Code::kCorrupt, "the index of transactions is damaged");
            }
        }
        entries += page.size();
        if (page.size() < range.limit) {
            break;
        }
        range.after = page.back().first;
    }
    const bool is_whole = !first || first->value == 0;
    if (entries < transactions || (is_whole && entries > transactions)) {
        return fail(Code::kCorrupt, "the index of transactions has " + std::to_string(entries) +
                                        " entries for " + std::to_string(transactions) +
                                        " transactions");
    }
    return {};
}

Status BlockStore::verify() const {
    const std::optional<Height> first = first_height();
    const std::optional<Height> last = height();
    const std::uint64_t blocks = last ? last->value - first->value + 1 : 0;
    // What lies before the first block is there as the nodes that it needs.
    auto before = history_frontier(history().size - blocks);
    if (!before) {
        return fail(Code::kCorrupt, "the history before the first block is damaged");
    }
    MerkleFrontier recomputed = *std::move(before);
    std::uint64_t transactions = 0;
    for (std::optional<Height> at = first; at && *at <= *last; at = at->next()) {
        const auto count = verify_block(*at, recomputed);
        if (!count &&
            (count.error().code == Code::kNotFound || count.error().code == Code::kHistoryPruned)) {
            return fail(Code::kCorrupt,
                        "height " + std::to_string(at->value) + ": a part is missing");
        }
        SANQUAN_TRY(count);
        transactions += *count;
    }
    if (recomputed.head() != history()) {
        return fail(Code::kCorrupt, "the history log recomputes to another root");
    }
    return verify_transaction_index(transactions);
}

}  // namespace sanquan
