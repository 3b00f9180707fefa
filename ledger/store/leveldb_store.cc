// KvStore over LevelDB.
//
// Checksums are verified on every read and paranoid checks are on: damage is an error, never a
// silent skip. RepairDB is never called: it may bring old values back (google/leveldb issues on
// repair), and a ledger has peers to copy from.
#include <leveldb/cache.h>
#include <leveldb/db.h>
#include <leveldb/env.h>
#include <leveldb/filter_policy.h>
#include <leveldb/write_batch.h>
#include <sys/resource.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <cstring>
#include <mutex>
#include <set>
#include <shared_mutex>

#include "ledger/state/read_meter.h"
#include "ledger/store/kv_store.h"
#include "ledger/store/leveldb_env.h"
#include "ledger/store/leveldb_losses.h"
#include "ledger/store/leveldb_tail.h"
#include "ledger/store/leveldb_witness.h"
#include "ledger/store/storage_faults.h"

namespace sanquan {
namespace {

constexpr std::size_t kCacheBytes = 32U << 20U;
constexpr std::size_t kWriteBufferBytes = 16U << 20U;
constexpr int kBloomBitsPerKey = 10;

leveldb::Slice slice(ByteView bytes) { return {bytes.data(), bytes.size()}; }
ByteView view(const leveldb::Slice& bytes) { return {bytes.data(), bytes.size()}; }

bool is_held_by_another(const std::string& directory, const std::string& text) {
    const std::string front = "IO error: lock " + directory + "/LOCK: ";
    return text == front + "already held by process" || text == front + std::strerror(EAGAIN) ||
           text == front + std::strerror(EACCES);
}

// LevelDB seldom names the file that is damaged, so the directory is named here.
Error error_of(const std::string& directory, const leveldb::Status& status) {
    const std::string text = status.ToString();
    if (is_held_by_another(directory, text)) {
        return {Code::kDirectoryLocked, text};
    }
    return {status.IsIOError() ? Code::kIo : Code::kCorrupt, directory + ": " + text};
}

// BOUND: every open table holds a descriptor, and a node has five databases.
int open_tables_max() {
    ::rlimit limit{};
    ::getrlimit(RLIMIT_NOFILE, &limit);
    return static_cast<int>(std::min<::rlim_t>(limit.rlim_cur / 6, 1'000));
}

// Without CURRENT, LevelDB takes a directory for a new one, and removes the files of the database that was there.
Status check_vacant_or_whole(const std::string& directory) {
    static const std::set<std::string> kLeftByAttempt{
        "LOCK", "LOG", "LOG.old", "MANIFEST-000001", "000001.dbtmp", "SYNCED-MANIFEST"};
    Env& env = posix_env();
    SANQUAN_TRY_ASSIGN(const bool is_whole, is_present(env, directory + "/CURRENT"));
    if (is_whole) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const std::vector<std::string> names, env.list(directory));
    const bool is_vacant = std::all_of(names.begin(), names.end(), [](const std::string& name) {
        return kLeftByAttempt.contains(name);
    });
    return is_vacant ? Status()
                     : fail(Code::kCorrupt, directory + ": files of a database without CURRENT");
}

// Checks what LevelDB would overlook, and returns the salt.
Result<Bytes> check_before_opening(const std::string& directory) {
    SANQUAN_TRY(check_vacant_or_whole(directory));
    SANQUAN_TRY_ASSIGN(Bytes salt, read_salt(posix_env(), directory));
    SANQUAN_TRY(check_leveldb_logs(posix_env(), directory, salt));
    return salt;
}

class LevelDbStore final : public KvStore {
  public:
    LevelDbStore(std::string directory, bool salvages)
        : directory_(std::move(directory)), salvages_(salvages) {}
    // Keeps the database open for one operation. It reopens it after a failed write, because LevelDB would then either
    // refuse all writes or append records that it cannot read back.
    Result<std::shared_lock<std::shared_mutex>> hold() const;
    Result<std::optional<Bytes>> get(ByteView key) const override;
    Status write(const KvBatch& batch, bool sync) override;
    Result<std::vector<std::pair<Bytes, Bytes>>> scan(const KvRange& range) const override;
    void compact(ByteView first, ByteView last) override;
    bool is_damaged() const override { return is_damaged_; }

  private:
    Status open() const;
    Status salvage() const;
    Status write_once(const KvBatch& batch, bool sync);
    tl::unexpected<Error> failure(const leveldb::Status& status) const {
        if (status.IsCorruption()) {
            is_damaged_ = true;
        }
        return storage_fault(directory_, error_of(directory_, status));
    }
    tl::unexpected<Error> loss() const {
        return failure(leveldb::Status::Corruption("a damaged table has lost records"));
    }

    std::string directory_;
    const bool salvages_;
    bool was_synced_ = false;  // the write before
    mutable std::atomic<bool> is_damaged_ = false;
    mutable std::atomic<std::uint64_t> tables_set_aside_ = 0;
    std::set<std::string> compacted_;
    std::unique_ptr<leveldb::Env> env_ = make_leveldb_env(compacted_);
    std::unique_ptr<leveldb::Cache> cache_{leveldb::NewLRUCache(kCacheBytes)};
    std::unique_ptr<const leveldb::FilterPolicy> filter_{
        leveldb::NewBloomFilterPolicy(kBloomBitsPerKey)};
    mutable std::atomic<bool> must_open_ = true;
    mutable std::shared_mutex mutex_;  // guards what follows
    mutable bool was_open_ = false;
    mutable Bytes salt_;
    mutable LostSpans lost_;
    mutable std::unique_ptr<leveldb::DB> db_;  // after what it uses, so that it goes first
};

leveldb::ReadOptions checked_reads() {
    leveldb::ReadOptions options;
    options.verify_checksums = true;
    return options;
}

Result<std::shared_lock<std::shared_mutex>> LevelDbStore::hold() const {
    for (;;) {
        if (std::shared_lock shared(mutex_); !must_open_) {
            return shared;
        }
        const std::unique_lock alone(mutex_);
        if (const Status opened = must_open_ ? open() : Status(); !opened) {
            return storage_fault(directory_, opened.error());
        }
        must_open_ = false;
        was_open_ = true;
    }
}

// Sets aside what has made the last compaction fail, and learns which keys may be lost.
Status LevelDbStore::salvage() const {
    if (!compacted_.empty()) {
        SANQUAN_TRY_ASSIGN(const auto tables, list_tables(directory_));
        for (const auto& [name, bytes] : tables) {
            const std::string path = directory_ + "/" + name;
            const Status sound =
                compacted_.contains(path) ? check_table(path, bytes, unpaced) : Status();
            if (!sound && sound.error().code != Code::kIo) {
                SANQUAN_TRY(set_table_aside(directory_, name, bytes));
                ++tables_set_aside_;
            }
        }
    }
    SANQUAN_TRY_ASSIGN(const auto notes, load_loss_notes(directory_));
    lost_ = {};
    for (const auto& [table, note] : notes) {
        lost_.add_note(note);
        loss();
    }
    return {};
}

Status LevelDbStore::open() const {
    db_.reset();
    SANQUAN_TRY(salvages_ ? salvage() : Status());
    leveldb::Options options;
    options.env = env_.get();
    options.create_if_missing = !was_open_;
    options.max_open_files = open_tables_max();
    options.reuse_logs = false;  // which appends to a file that is there
    options.paranoid_checks = true;
    options.block_cache = cache_.get();
    options.filter_policy = filter_.get();
    options.write_buffer_size = kWriteBufferBytes;
    auto salt = check_before_opening(directory_);
    if (!salt && means_lost_bytes(salt.error())) {
        salt.error().code = Code::kCorrupt;
    }
    SANQUAN_TRY_ASSIGN(salt_, std::move(salt));
    leveldb::DB* db = nullptr;
    leveldb::Status status = leveldb::DB::Open(options, directory_, &db);
    if (status.IsCorruption()) {
        SANQUAN_TRY_ASSIGN(const bool was_torn, cut_torn_tail(posix_env(), directory_, salt_));
        if (was_torn) {
            status = leveldb::DB::Open(options, directory_, &db);
        }
    }
    if (!status.ok()) {
        return tl::unexpected(error_of(directory_, status));
    }
    db_.reset(db);
    // ORDER: after the opening, which begins a new log, so that no log holds writes from before there was a mark.
    if (salt_.empty()) {
        SANQUAN_TRY_ASSIGN(salt_, make_salt(posix_env(), directory_));
    }
    return {};
}

Result<std::optional<Bytes>> LevelDbStore::get(ByteView key) const {
    count_records(1);
    SANQUAN_TRY_ASSIGN(const auto held, hold());
    Bytes value;
    const leveldb::Status status = db_->Get(checked_reads(), slice(key), &value);
    if (status.IsNotFound() && lost_.touch(key)) {
        return loss();
    }
    if (status.IsNotFound()) {
        return std::optional<Bytes>();
    }
    if (!status.ok()) {
        return failure(status);
    }
    return std::optional(std::move(value));
}

Status LevelDbStore::write(const KvBatch& batch, bool sync) {
    // BOUND: a disk that damages each new table must stop its node.
    constexpr int kAttemptsMax = 64;
    for (int attempt = 1;; ++attempt) {
        const std::uint64_t before = tables_set_aside_;
        Status status = write_once(batch, sync);
        if (status || !salvages_ || status.error().code != Code::kCorrupt ||
            attempt == kAttemptsMax) {
            return status;
        }
        SANQUAN_TRY(hold());
        if (tables_set_aside_ == before) {
            return status;
        }
    }
}

Status LevelDbStore::write_once(const KvBatch& batch, bool sync) {
    SANQUAN_TRY_ASSIGN(const auto held, hold());
    leveldb::WriteBatch updates;
    if (sync || was_synced_) {
        updates.Delete(slice(salt_));  // the mark (leveldb_tail.h); random, so it is no one's key
    }
    was_synced_ = sync;
    for (const KvBatch::Item& item : batch.items()) {
        if (item.is_put) {
            updates.Put(slice(item.key), slice(item.value));
        } else {
            updates.Delete(slice(item.key));
        }
    }
    leveldb::WriteOptions options;
    options.sync = sync;
    if (const leveldb::Status status = db_->Write(options, &updates); !status.ok()) {
        must_open_ = true;
        return failure(status);
    }
    return {};
}

// A failure shows in the next write.
void LevelDbStore::compact(ByteView first, ByteView last) {
    if (const auto held = hold()) {
        const leveldb::Slice begin = slice(first);
        const leveldb::Slice end = slice(last);
        db_->CompactRange(&begin, &end);
    }
}

// The smallest string above all that begin with `prefix`; empty: there is none.
Bytes end_of_prefix(Bytes prefix) {
    while (!prefix.empty() && prefix.back() == '\xff') {
        prefix.pop_back();
    }
    if (!prefix.empty()) {
        prefix.back() = static_cast<char>(static_cast<std::uint8_t>(prefix.back()) + 1);
    }
    return prefix;
}

void seek_backward(leveldb::Iterator& at, const KvRange& range) {
    Bytes bound = end_of_prefix(range.prefix);
    if (!range.after.empty() && (bound.empty() || range.after < bound)) {
        bound = range.after;
    }
    if (bound.empty()) {
        at.SeekToLast();
        return;
    }
    at.Seek(slice(bound));
    if (at.Valid()) {
        at.Prev();
    } else {
        at.SeekToLast();
    }
}

void seek_forward(leveldb::Iterator& at, const KvRange& range) {
    at.Seek(slice(std::max(range.prefix, range.after)));
    if (at.Valid() && !range.after.empty() && view(at.key()) == range.after) {
        at.Next();
    }
}

Result<std::vector<std::pair<Bytes, Bytes>>> LevelDbStore::scan(const KvRange& range) const {
    SANQUAN_TRY_ASSIGN(const auto held, hold());
    if (lost_.touch(range.prefix)) {
        return loss();
    }
    std::vector<std::pair<Bytes, Bytes>> found;
    const std::unique_ptr<leveldb::Iterator> at(db_->NewIterator(checked_reads()));
    if (range.backward) {
        seek_backward(*at, range);
    } else {
        seek_forward(*at, range);
    }
    while (found.size() < range.limit && at->Valid() && view(at->key()).starts_with(range.prefix)) {
        found.emplace_back(at->key().ToString(), at->value().ToString());
        if (range.backward) {
            at->Prev();
        } else {
            at->Next();
        }
    }
    if (!at->status().ok()) {
        return failure(at->status());
    }
    count_records(found.size() + 1);
    return found;
}

Result<std::unique_ptr<KvStore>> open_database(const std::string& directory, bool salvages) {
    SANQUAN_TRY(posix_env().make_directory(directory));
    auto store = std::make_unique<LevelDbStore>(directory, salvages);
    SANQUAN_TRY(store->hold());
    return std::unique_ptr<KvStore>(std::move(store));
}

}  // namespace

Result<std::unique_ptr<KvStore>> open_leveldb(const std::string& directory) {
    return open_database(directory, /*salvages=*/false);
}

Result<std::unique_ptr<KvStore>> open_salvaging_leveldb(const std::string& directory) {
    return open_database(directory, /*salvages=*/true);
}

}  // namespace sanquan
