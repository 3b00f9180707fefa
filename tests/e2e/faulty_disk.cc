// Preloaded into a node by tests/e2e/disk_cases.py: fails the reads or the writes of some files.
//
// UNREADABLE_LINK and UNWRITABLE_LINK each name a symbolic link. While it exists, calls fail for every file whose path
// begins with the link's target.
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <string_view>

namespace {

bool is_faulty(const char* variable, int descriptor) {
    const char* link = std::getenv(variable);
    std::array<char, 512> prefix{};
    if (link == nullptr || ::readlink(link, prefix.data(), prefix.size() - 1) <= 0) {
        return false;
    }
    std::array<char, 32> entry{};
    std::snprintf(entry.data(), entry.size(), "/proc/self/fd/%d", descriptor);
    std::array<char, 512> path{};
    return ::readlink(entry.data(), path.data(), path.size() - 1) > 0 &&
           std::string_view(path.data()).starts_with(prefix.data());
}

}  // namespace

extern "C" {

ssize_t pread(int descriptor, void* bytes, size_t length, off_t offset) {
    if (is_faulty("UNREADABLE_LINK", descriptor)) {
        errno = EIO;
        return -1;
    }
    return ::syscall(SYS_pread64, descriptor, bytes, length, offset);
}

ssize_t write(int descriptor, const void* bytes, size_t length) {
    if (is_faulty("UNWRITABLE_LINK", descriptor)) {
        errno = ENOSPC;
        return -1;
    }
    return ::syscall(SYS_write, descriptor, bytes, length);
}
}
