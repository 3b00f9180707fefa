// The operating system's files, whose reads fail once the node stops. That ends a replay of the state log, which may
// take hours.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "ledger/store/disk_file.h"

namespace sanquan::node {

class StoppableEnv final : public Env {
  public:
    explicit StoppableEnv(ReadPace goes_on) : goes_on_(std::move(goes_on)) {}

    Result<std::unique_ptr<RandomFile>> open_random(const std::string& path) override {
        SANQUAN_TRY_ASSIGN(auto file, real_.open_random(path));
        return std::unique_ptr<RandomFile>(std::make_unique<File>(std::move(file), goes_on_));
    }
    Result<std::unique_ptr<AppendFile>> open_append(const std::string& path) override {
        return real_.open_append(path);
    }
    Result<std::uint64_t> file_size(const std::string& path) override {
        return real_.file_size(path);
    }
    bool exists(const std::string& path) override { return real_.exists(path); }
    Result<std::vector<std::string>> list(const std::string& directory) override {
        return real_.list(directory);
    }
    Status make_directory(const std::string& directory) override {
        return real_.make_directory(directory);
    }
    Status remove_file(const std::string& path) override { return real_.remove_file(path); }
    Status rename_file(const std::string& from, const std::string& to) override {
        return real_.rename_file(from, to);
    }
    Status truncate_file(const std::string& path, std::uint64_t size) override {
        return real_.truncate_file(path, size);
    }
    Status sync_directory(const std::string& directory) override {
        return real_.sync_directory(directory);
    }
    Result<std::unique_ptr<FileLock>> lock_file(const std::string& path) override {
        return real_.lock_file(path);
    }

  private:
    class File final : public RandomFile {
      public:
        File(std::unique_ptr<RandomFile> file, const ReadPace& goes_on)
            : file_(std::move(file)), goes_on_(goes_on) {}

        [[nodiscard]] Result<Bytes> read(std::uint64_t offset, std::size_t length) const override {
            // A rule's read of one entry must not fail, because that would be taken for damage.
            constexpr std::size_t kLongRead = 1U << 20U;
            SANQUAN_TRY(length >= kLongRead ? goes_on_(length) : Status());
            return file_->read(offset, length);
        }

      private:
        std::unique_ptr<RandomFile> file_;
        const ReadPace& goes_on_;
    };

    Env& real_ = posix_env();
    ReadPace goes_on_;
};

}  // namespace sanquan::node
