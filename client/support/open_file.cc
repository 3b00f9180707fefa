#include "client/support/open_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <tuple>

#include "client/support/wait_notice.h"

namespace sanquan::inline support {

std::string last_system_error() { return std::generic_category().message(errno); }

Result<OpenFile> OpenFile::open(const std::filesystem::path& file, int flags, unsigned mode) {
    const int descriptor = ::open(file.c_str(), flags | O_CLOEXEC, mode);
    if (descriptor < 0) {
        const Code code = errno == ENOENT ? Code::kNotFound : Code::kIo;
        return fail(code, "cannot open the file: " + last_system_error());
    }
    return OpenFile(descriptor);
}

OpenFile::~OpenFile() {
    if (descriptor_ >= 0) {
        ::close(descriptor_);
    }
}

Result<std::size_t> OpenFile::read_at(std::uint64_t offset, std::span<char> buffer) const {
    std::size_t done = 0;
    for (ssize_t step = 1; step > 0 && done < buffer.size();) {
        const std::span<char> rest = buffer.subspan(done);
        step = ::pread(descriptor_, rest.data(), rest.size(), static_cast<off_t>(offset + done));
        if (step < 0) {
            return fail(Code::kIo, "cannot read the file: " + last_system_error());
        }
        done += static_cast<std::size_t>(step);
    }
    return done;
}

Status OpenFile::write_at(std::uint64_t offset, ByteView bytes) const {
    while (!bytes.empty()) {
        const ssize_t step =
            ::pwrite(descriptor_, bytes.data(), bytes.size(), static_cast<off_t>(offset));
        if (step <= 0) {
            return fail(Code::kIo, "cannot write the file: " + last_system_error());
        }
        bytes.remove_prefix(static_cast<std::size_t>(step));
        offset += static_cast<std::uint64_t>(step);
    }
    return {};
}

Status OpenFile::sync() const {
    return ::fsync(descriptor_) == 0
               ? Status()
               : fail(Code::kIo, "cannot sync the file: " + last_system_error());
}

Status OpenFile::lock(bool wait) const {
    while (::flock(descriptor_, wait ? LOCK_EX : LOCK_EX | LOCK_NB) != 0) {
        if (errno != EINTR) {
            const Code code = errno == EWOULDBLOCK ? Code::kAddressInUse : Code::kIo;
            return fail(code, last_system_error());
        }
    }
    return {};
}

void OpenFile::unlock() const { ::flock(descriptor_, LOCK_UN); }

Result<OpenFile> lock_file(const std::filesystem::path& file, bool wait) {
    auto lock = OpenFile::open(file, O_RDWR | O_CREAT);
    if (!lock) {
        return fail(Code::kIo, file.string() + ": " + lock.error().context);
    }
    const Wait waiting("waiting for another command to unlock " + file.string(),
                       "正在等待另一条命令解锁 " + file.string());
    if (const Status locked = lock->lock(wait); !locked) {
        return fail(locked.error().code,
                    "cannot lock " + file.string() + ": " + locked.error().context);
    }
    return lock;
}

void sync_folder_of(const std::filesystem::path& file) {
    if (const auto folder = OpenFile::open(file.has_parent_path() ? file.parent_path() : ".",
                                           O_RDONLY | O_DIRECTORY)) {
        std::ignore = folder->sync();
    }
}

Status make_private_folder(const std::filesystem::path& folder) {
    std::error_code error;
    if (std::filesystem::create_directories(folder, error)) {
        std::filesystem::permissions(folder, std::filesystem::perms::owner_all, error);
    }
    return error ? fail(Code::kIo, "cannot create " + folder.string() + ": " + error.message())
                 : Status();
}

}  // namespace sanquan::inline support
