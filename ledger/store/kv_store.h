// KvStore: an ordered map from byte strings to byte strings on disk, with atomic synced batches.
//
// LevelDB in production (leveldb_store.cc), a map in tests (memory_kv_store.h). Reads are
// thread-safe beside one writer.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan {

// Puts and deletes that become visible and durable together; later ones win.
class KvBatch {
  public:
    void put(ByteView key, ByteView value) { items_.push_back({Bytes(key), Bytes(value), true}); }
    void erase(ByteView key) { items_.push_back({Bytes(key), {}, false}); }
    struct Item {
        Bytes key;
        Bytes value;
        bool is_put = true;
    };
    [[nodiscard]] const std::vector<Item>& items() const { return items_; }
    [[nodiscard]] bool empty() const { return items_.empty(); }

  private:
    std::vector<Item> items_;
};

struct KvRange {
    Bytes prefix;           // only keys that start with it
    Bytes after;            // only keys greater than it; empty: from the first
    std::size_t limit = 0;  // at most so many
    bool backward = false;  // descending; then `after` means "less than" (empty: from the last)
};

class KvStore {
  public:
    KvStore() = default;
    KvStore(const KvStore&) = delete;
    KvStore& operator=(const KvStore&) = delete;
    virtual ~KvStore() = default;

    // The value, or nothing; kIo, kCorrupt.
    virtual Result<std::optional<Bytes>> get(ByteView key) const = 0;
    // Applies the batch atomically; durable on return when `sync`. After an error the batch is either whole or absent,
    // and the next call reopens the database.
    virtual Status write(const KvBatch& batch, bool sync) = 0;
    // The pairs of the range in key order.
    virtual Result<std::vector<std::pair<Bytes, Bytes>>> scan(const KvRange& range) const = 0;
    // Gives back the room of what was erased between the two keys. It may take long, and may run beside the writer.
    virtual void compact(ByteView /*first*/, ByteView /*last*/) {}
    // Whether it is known to have lost records, or has met damage since it was opened.
    [[nodiscard]] virtual bool is_damaged() const { return false; }
};

// Opens a LevelDB database with paranoid checks, or creates one where nothing is; a torn tail is cut
// off (leveldb_tail.h), and nothing else ever repaired. kCorrupt, kIo, kDirectoryLocked.
Result<std::unique_ptr<KvStore>> open_leveldb(const std::string& directory);

// For data that cannot be derived again. It goes on taking writes after a compaction has met a damaged table, and a key
// that may have been lost there reads as kCorrupt, never as absent (leveldb_losses.h). An earlier value of a lost key may
// come back, so a key must either keep its value or be part of every batch.
Result<std::unique_ptr<KvStore>> open_salvaging_leveldb(const std::string& directory);

}  // namespace sanquan
