// The database of the history index. It holds nothing that the blocks lack, so damage is answered by starting anew.
// Reads are thread-safe beside one writer.
#pragma once

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <shared_mutex>
#include <utility>
#include <vector>

#include "ledger/store/kv_store.h"

namespace sanquan::node {

// Opens the database in `folder`, or a new one if it is damaged; in memory if `folder` is empty. kIo, kDirectoryLocked.
Result<std::unique_ptr<KvStore>> open_index(const std::filesystem::path& folder);
// The same, but discards whatever the folder holds.
Result<std::unique_ptr<KvStore>> open_empty_index(const std::filesystem::path& folder);

class IndexStore {
  public:
    IndexStore(std::unique_ptr<KvStore> store, std::filesystem::path folder)
        : store_(std::move(store)), folder_(std::move(folder)) {}

    Result<std::vector<std::pair<Bytes, Bytes>>> scan(const KvRange& range) const;
    Result<std::optional<Bytes>> find(ByteView key) const;
    // The value, or empty bytes.
    Result<Bytes> get(ByteView key) const;
    // Durable on return: otherwise a power cut could keep a later batch and lose an earlier one.
    Status write(const KvBatch& batch);
    void compact(ByteView first, ByteView last);

    // Notes damage that a reader found, and returns the kTimeout that tells a client to ask again.
    Error report_damage() const;
    [[nodiscard]] bool is_damaged() const { return is_damaged_; }
    // Replaces the database with an empty one.
    Status clear();
    // Changes with every clear(), so that a reader can tell that its walk was cut short.
    [[nodiscard]] std::uint64_t generation() const { return generation_; }

  private:
    template <typename Use>
    auto with_store(const Use& use) const;

    mutable std::shared_mutex mutex_;  // guards the pointer
    std::unique_ptr<KvStore> store_;
    const std::filesystem::path folder_;
    mutable std::atomic<bool> is_damaged_ = false;
    std::atomic<std::uint64_t> generation_ = 0;
};

}  // namespace sanquan::node
