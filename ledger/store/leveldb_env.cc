#include "ledger/store/leveldb_env.h"

#include <leveldb/env.h>

#include <cerrno>
#include <condition_variable>
#include <cstring>
#include <deque>
#include <filesystem>
#include <mutex>
#include <stop_token>
#include <thread>
#include <utility>

#include "ledger/store/env.h"
#include "ledger/store/leveldb_witness.h"

namespace sanquan {
namespace {

// Never NotFound: DB::Get would pass that on as "no such key".
leveldb::Status failed_read(const Error& error) {
    return means_lost_bytes(error) ? leveldb::Status::Corruption(error.context)
                                   : leveldb::Status::IOError(error.context);
}

// Set on a database's background thread, because LevelDB does not say in which table a compaction has failed.
thread_local std::set<std::string>* tables_of_compaction = nullptr;

void note_table_read(const std::string& path) {
    if (tables_of_compaction != nullptr) {
        tables_of_compaction->insert(path);
    }
}

// Reads with pread. LevelDB would map the table into memory, where an unreadable page is a SIGBUS.
class TableFile final : public leveldb::RandomAccessFile {
  public:
    TableFile(std::string path, std::unique_ptr<RandomFile> file)
        : path_(std::move(path)), file_(std::move(file)) {}

    leveldb::Status Read(std::uint64_t offset, std::size_t length, leveldb::Slice* result,
                         char* scratch) const override {
        note_table_read(path_);
        const Result<Bytes> bytes = file_->read(offset, length);
        if (!bytes) {
            return failed_read(bytes.error());
        }
        if (bytes->size() < length) {
            return leveldb::Status::Corruption(path_, "the file is too short");
        }
        *result = {scratch, bytes->copy(scratch, length)};
        return {};
    }

  private:
    std::string path_;
    std::unique_ptr<RandomFile> file_;
};

class WitnessedLog final : public leveldb::WritableFile {
  public:
    WitnessedLog(std::unique_ptr<leveldb::WritableFile> file, SyncWitness witness)
        : file_(std::move(file)), witness_(std::move(witness)) {
        witness_.confirm(0);
    }

    leveldb::Status Append(const leveldb::Slice& data) override {
        bytes_ += data.size();
        return file_->Append(data);
    }
    leveldb::Status Close() override { return file_->Close(); }
    leveldb::Status Flush() override { return file_->Flush(); }
    leveldb::Status Sync() override {
        leveldb::Status status = file_->Sync();
        if (status.ok()) {
            witness_.confirm(bytes_);
        }
        return status;
    }

  private:
    std::unique_ptr<leveldb::WritableFile> file_;
    SyncWitness witness_;
    std::uint64_t bytes_ = 0;
};

class DatabaseEnv final : public leveldb::EnvWrapper {
  public:
    explicit DatabaseEnv(std::set<std::string>& compacted)
        : EnvWrapper(leveldb::Env::Default()), compacted_(compacted) {}

    leveldb::Status NewRandomAccessFile(const std::string& path,
                                        leveldb::RandomAccessFile** file) override {
        note_table_read(path);
        auto opened = posix_env().open_random(path);
        *file = nullptr;
        if (!opened) {
            return failed_read(opened.error());
        }
        *file = std::make_unique<TableFile>(path, *std::move(opened)).release();
        return {};
    }

    // LevelDB may reuse the number of a file that a crash left behind, and truncates that file. In a shadow directory
    // (node/base/shadow_directory.h) and in a linked copy (node/store_copy.h), the file behind the link must not change.
    leveldb::Status NewWritableFile(const std::string& path,
                                    leveldb::WritableFile** file) override {
        std::error_code error;
        if (!std::filesystem::remove(path, error) && error) {
            return leveldb::Status::IOError(path, error.message());
        }
        return is_leveldb_log(path) ? begin_log(path, file) : target()->NewWritableFile(path, file);
    }

    // In doubt a file is there: LevelDB answers a missing CURRENT by starting an empty database.
    bool FileExists(const std::string& path) override {
        return is_present(posix_env(), path).value_or(true);
    }

    // By default all databases share one thread, so that rebuilding an index would hold up the blocks.
    void Schedule(void (*function)(void*), void* argument) override {
        const std::lock_guard lock(mutex_);
        tasks_.emplace_back(function, argument);
        scheduled_.notify_one();
    }

  private:
    leveldb::Status begin_log(const std::filesystem::path& path, leveldb::WritableFile** file) {
        SyncWitness witness = make_leveldb_witness(path);
        if (leveldb::Status status = target()->NewWritableFile(path, file); !status.ok()) {
            return status;
        }
        std::unique_ptr<leveldb::WritableFile> plain(std::exchange(*file, nullptr));
        // ORDER: the name is durable before the first write is confirmed.
        if (const Status synced = posix_env().sync_directory(path.parent_path()); !synced) {
            return leveldb::Status::IOError(synced.error().context);
        }
        *file = std::make_unique<WitnessedLog>(std::move(plain), std::move(witness)).release();
        return {};
    }

    void work(const std::stop_token& stop) {
        tables_of_compaction = &compacted_;
        std::unique_lock lock(mutex_);
        while (scheduled_.wait(lock, stop, [this] { return !tasks_.empty(); })) {
            const auto [function, argument] = tasks_.front();
            tasks_.pop_front();
            lock.unlock();
            compacted_.clear();
            function(argument);
            lock.lock();
        }
    }

    std::set<std::string>& compacted_;
    std::mutex mutex_;  // guards what follows
    std::condition_variable_any scheduled_;
    std::deque<std::pair<void (*)(void*), void*>> tasks_;
    // It starts at once, because a read can cause the first compaction, and a new thread inherits the reader's priority.
    // ORDER: last, so that it ends first.
    std::jthread thread_{[this](const std::stop_token& stop) { work(stop); }};
};

}  // namespace

std::unique_ptr<leveldb::Env> make_leveldb_env(std::set<std::string>& compacted) {
    return std::make_unique<DatabaseEnv>(compacted);
}

bool means_lost_bytes(const Error& error) {
    return error.code == Code::kNotFound || error.context.ends_with(std::strerror(EIO));
}

}  // namespace sanquan
