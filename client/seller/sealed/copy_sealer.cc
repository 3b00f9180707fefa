#include "client/seller/sealed/copy_sealer.h"

#include <fcntl.h>

#include <algorithm>
#include <future>
#include <system_error>
#include <utility>

#include "client/support/open_file.h"

namespace sanquan::seller {
namespace {

constexpr std::uint64_t kLeavesPerRead = 4'096;

class SealedSource final : public Source {
  public:
    SealedSource(const OrderKey& key, OfferedFile file, OpenFile states, OpenFile leaves,
                 std::function<void()> on_end)
        : Source({.location = {}, .version = {}, .size = key.layout.copy_size()}),
          states_path_(chunk_states_path(key.folder, key.fingerprint)),
          layout_(key.layout),
          file_(std::move(file)),
          states_(std::move(states)),
          leaves_(std::move(leaves)),
          reader_(file_),
          sealer_(key.key, key.layout),
          on_end_(std::move(on_end)) {}
    SealedSource(const SealedSource&) = delete;
    SealedSource& operator=(const SealedSource&) = delete;
    ~SealedSource() override { on_end_(); }

    Status start(std::uint64_t first, std::uint64_t length) override {
        const std::uint64_t last = first + std::max<std::uint64_t>(length, 1) - 1;
        Bytes key(kDigestBytes, '\0');
        SANQUAN_TRY(states_.read_at(0, key));
        tagger_ = ChunkTagger(key);
        SANQUAN_TRY(reader_.start(first / kSealedPieceBytes, (last / kSealedPieceBytes) + 1));
        SANQUAN_TRY(take_batch());
        unread_.remove_prefix(first % kSealedPieceBytes);
        return {};
    }

    [[nodiscard]] bool next_read_blocks() const override {
        return unread_.empty() &&
               (!sealing_.valid() ||
                sealing_.wait_for(std::chrono::seconds(0)) != std::future_status::ready);
    }

    Result<std::size_t> read(std::span<char> buffer) override {
        SANQUAN_TRY(unread_.empty() ? take_batch() : Status());
        const std::size_t count = unread_.copy(buffer.data(), buffer.size());
        unread_.remove_prefix(count);
        return count;
    }

  private:
    // Another thread seals the next batch while this one is sent.
    Status take_batch() {
        SANQUAN_TRY(sealing_.valid() ? sealing_.get() : seal_batch());
        std::swap(sending_, sealed_);
        unread_ = sending_;
        if (!reader_.is_done()) {
            sealing_ = std::async(std::launch::async, [this] { return seal_batch(); });
        }
        return {};
    }

    Status seal_batch() {
        const std::uint64_t first = reader_.next();
        SANQUAN_TRY_ASSIGN(const ByteView chunks, reader_.read_batch());
        Bytes entries((reader_.next() - first) * kChunkEntryBytes, '\0');
        SANQUAN_TRY(states_.read_at(chunk_entry_offset(first), entries));
        Bytes leaves;
        sealed_.clear();
        for (std::uint64_t index = first; index < reader_.next(); ++index) {
            const ByteView chunk =
                chunks.substr((index - first) * kSealedChunkBytes, kSealedChunkBytes);
            const ByteView entry =
                ByteView(entries).substr((index - first) * kChunkEntryBytes, kChunkEntryBytes);
            const auto after = *Sha256State::from_bytes(entry.substr(0, kDigestBytes));
            // SECURITY: only registered bytes are encrypted, so a key never covers two different chunks at one place.
            if (entry.substr(kDigestBytes) != tagger_.tag(index, chunk, after)) {
                std::error_code ignored;  // the states may be what is damaged
                std::filesystem::remove(states_path_, ignored);
                return fail(Code::kFileChanged, "a chunk is not the registered one");
            }
            const std::size_t begin = sealed_.size();
            sealer_.seal(index, chunk, after, sealed_);
            const Bytes leaf = sealed_leaf(layout_, index, ByteView(sealed_).substr(begin));
            leaves += sealed_leaf_hash(index, leaf).view();
        }
        // A leaf that is lost only costs the time to seal its chunk again, so it is not synced.
        return leaves_.write_at(first * kDigestBytes, leaves);
    }

    std::filesystem::path states_path_;
    SealedLayout layout_;
    OfferedFile file_;
    OpenFile states_;
    OpenFile leaves_;
    ChunkReader reader_;
    Sealer sealer_;
    ChunkTagger tagger_{Bytes(kDigestBytes, '\0')};  // start() reads its key
    std::function<void()> on_end_;
    Bytes sealed_;
    Bytes sending_;
    ByteView unread_;
    std::future<Status> sealing_;  // ORDER: it is destroyed first, which waits for its thread
};

// Adds the noted leaves to the tree, up to the first that is missing.
Status add_noted_leaves(const OrderKey& key, MerkleFrontier& tree) {
    SANQUAN_TRY_ASSIGN(const OpenFile file, OpenFile::open(key.file(".leaves"), O_RDWR | O_CREAT));
    while (tree.size() < key.layout.chunks()) {
        Bytes leaves(std::min(kLeavesPerRead, key.layout.chunks() - tree.size()) * kDigestBytes,
                     '\0');
        SANQUAN_TRY(file.read_at(tree.size() * kDigestBytes, leaves));
        for (std::size_t at = 0; at < leaves.size(); at += kDigestBytes) {
            const Digest leaf = *Digest::from_bytes(ByteView(leaves).substr(at, kDigestBytes));
            if (leaf.is_zero()) {
                return {};
            }
            tree.append(leaf);
        }
    }
    return {};
}

Status seal_from(Source& copy, std::uint64_t first, const std::stop_token& stop) {
    std::uint64_t left = copy.facts().size - first;
    SANQUAN_TRY(copy.start(first, left));
    Bytes dropped(kChunksPerBatch * kSealedPieceBytes, '\0');
    while (left > 0 && !stop.stop_requested()) {
        SANQUAN_TRY_ASSIGN(const std::size_t count, copy.read(dropped));
        left -= count;
    }
    return {};
}

}  // namespace

Result<std::unique_ptr<Source>> open_sealed_copy(const OrderKey& key, OfferedFile file,
                                                 std::function<void()> on_end) {
    if (layout_of(file).length != key.layout.length) {
        return fail(Code::kFileChanged, "the order's key has sealed other content");
    }
    auto states = OpenFile::open(chunk_states_path(key.folder, key.fingerprint), O_RDONLY);
    auto leaves = OpenFile::open(key.file(".leaves"), O_WRONLY | O_CREAT);
    if (!states || !leaves) {
        return fail(Code::kStoreUnavailable, (states ? leaves : states).error().context);
    }
    return std::make_unique<SealedSource>(key, std::move(file), *std::move(states),
                                          *std::move(leaves), std::move(on_end));
}

Result<MerkleRoot> load_own_root(const OrderKey& key,
                                 const std::function<Result<std::unique_ptr<Source>>()>& open,
                                 const std::stop_token& stop) {
    MerkleFrontier tree(HashAlgorithm::kSha256);
    SANQUAN_TRY(add_noted_leaves(key, tree));
    if (tree.size() < key.layout.chunks()) {
        SANQUAN_TRY_ASSIGN(const auto copy, open());
        SANQUAN_TRY(seal_from(*copy, tree.size() * kSealedPieceBytes, stop));
        SANQUAN_TRY(add_noted_leaves(key, tree));
    }
    if (tree.size() < key.layout.chunks()) {
        return fail(Code::kFileNotReady, "the copy's root is not known yet");
    }
    return tree.root();
}

}  // namespace sanquan::seller
