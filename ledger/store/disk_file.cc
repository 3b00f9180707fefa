#include "ledger/store/disk_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <optional>
#include <utility>

namespace sanquan {
namespace {

constexpr std::size_t kDiskWindowBytes = 256U << 10U;

// O_DIRECT wants memory that is aligned to the disk's sectors.
struct alignas(4096) DiskWindow {
    std::array<char, kDiskWindowBytes> bytes;
};

tl::unexpected<Error> disk_failure(const std::string& path, Code code) {
    return fail(code, path + ": " + std::strerror(errno));
}

class DiskFile final : public RandomFile {
  public:
    DiskFile(std::string path, int descriptor, ReadPace pace)
        : path_(std::move(path)), descriptor_(descriptor), pace_(std::move(pace)) {}
    ~DiskFile() override { ::close(descriptor_); }

    Result<Bytes> read(std::uint64_t offset, std::size_t length) const override {
        Bytes out;
        while (out.size() < length) {
            const std::uint64_t at = offset + out.size();
            const std::size_t within = at % kDiskWindowBytes;
            SANQUAN_TRY(load(at - within));
            if (within >= filled_) {
                break;
            }
            out.append(
                ByteView(window_->bytes.data(), filled_).substr(within, length - out.size()));
        }
        return out;
    }

  private:
    Status load(std::uint64_t start) const {
        if (start_ == start) {
            return {};
        }
        start_.reset();
        const auto offset = static_cast<off_t>(start);
        if ((static_cast<unsigned>(::fcntl(descriptor_, F_GETFL)) & unsigned{O_DIRECT}) == 0) {
            ::posix_fadvise(descriptor_, offset, kDiskWindowBytes, POSIX_FADV_DONTNEED);
        }
        SANQUAN_TRY(pace_(kDiskWindowBytes));
        const ssize_t count = ::pread(descriptor_, window_->bytes.data(), kDiskWindowBytes, offset);
        if (count < 0) {
            // A file system with checksums of its own answers EBADMSG.
            return disk_failure(path_,
                                errno == EIO || errno == EBADMSG ? Code::kCorrupt : Code::kIo);
        }
        filled_ = static_cast<std::size_t>(count);
        start_ = start;
        return {};
    }

    std::string path_;
    int descriptor_;
    ReadPace pace_;
    std::unique_ptr<DiskWindow> window_ = std::make_unique<DiskWindow>();
    mutable std::optional<std::uint64_t> start_;
    mutable std::size_t filled_ = 0;
};

}  // namespace

Result<std::unique_ptr<RandomFile>> open_disk_file(const std::string& path, ReadPace pace) {
    int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_DIRECT);
    if (descriptor < 0 && errno == EINVAL) {
        // This file system has no direct reads, so each read first drops its pages from the cache.
        descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    }
    if (descriptor < 0) {
        return disk_failure(path, errno == ENOENT ? Code::kNotFound : Code::kIo);
    }
    return std::unique_ptr<RandomFile>(
        std::make_unique<DiskFile>(path, descriptor, std::move(pace)));
}

Status overwrite_in_file(const std::string& path, std::uint64_t offset, ByteView bytes) {
    const int descriptor = ::open(path.c_str(), O_WRONLY | O_CLOEXEC);
    if (descriptor < 0) {
        return disk_failure(path, Code::kIo);
    }
    Status status;
    while (status && !bytes.empty()) {
        const ssize_t count =
            ::pwrite(descriptor, bytes.data(), bytes.size(), static_cast<off_t>(offset));
        if (count <= 0) {
            status = disk_failure(path, Code::kIo);
        } else {
            offset += static_cast<std::uint64_t>(count);
            bytes.remove_prefix(static_cast<std::size_t>(count));
        }
    }
    if (status && ::fdatasync(descriptor) != 0) {
        status = disk_failure(path, Code::kIo);
    }
    ::close(descriptor);
    return status;
}

}  // namespace sanquan
