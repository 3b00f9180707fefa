// A file descriptor that closes itself. Any thread.
#pragma once

#include <cstdint>
#include <filesystem>
#include <span>
#include <string>
#include <utility>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::inline support {

class OpenFile {
  public:
    // `flags` and `mode` are those of open(2). kNotFound, kIo. The message does not name the file.
    static Result<OpenFile> open(const std::filesystem::path& file, int flags,
                                 unsigned mode = 0600);

    OpenFile(OpenFile&& other) noexcept : descriptor_(std::exchange(other.descriptor_, -1)) {}
    OpenFile& operator=(OpenFile&&) = delete;
    OpenFile(const OpenFile&) = delete;
    OpenFile& operator=(const OpenFile&) = delete;
    ~OpenFile();

    [[nodiscard]] int descriptor() const { return descriptor_; }

    // Fills the buffer unless the file ends first, and returns the count. These three fail with kIo.
    Result<std::size_t> read_at(std::uint64_t offset, std::span<char> buffer) const;
    Status write_at(std::uint64_t offset, ByteView bytes) const;
    Status sync() const;

    // Keeps out everybody who has opened the file separately, until unlock(), the end of this object or that of the process.
    // kIo; without `wait`, kAddressInUse if somebody else has the lock.
    Status lock(bool wait) const;
    void unlock() const;

  private:
    explicit OpenFile(int descriptor) : descriptor_(descriptor) {}

    int descriptor_;
};

// Creates the folder and its parents. The folder itself is for its owner alone. kIo.
Status make_private_folder(const std::filesystem::path& folder);

// Makes the file's name outlast a power cut.
void sync_folder_of(const std::filesystem::path& file);

// Creates the file if it is missing, and locks it. A long wait is announced.
Result<OpenFile> lock_file(const std::filesystem::path& file, bool wait);

// The text of `errno`.
std::string last_system_error();

}  // namespace sanquan::inline support
