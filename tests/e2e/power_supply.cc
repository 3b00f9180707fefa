// Preloaded into nodes by tests/e2e/power.py: records how much of each file is synced, and ends the process at a chosen sync.
//
// POWER_FOLDER is shared by all nodes. Its file `syncs` gets an inode and a size for each sync. Once it is as long as the
// file `fuse`, every node dies at its next sync.
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <string>

namespace {

std::string shared_file(const std::string& name) {
    const char* folder = std::getenv("POWER_FOLDER");
    if (folder == nullptr) {
        std::abort();
    }
    return std::string(folder) + "/" + name;
}

bool has_fuse_blown() {
    struct stat fuse{};
    struct stat syncs{};
    return ::stat(shared_file("fuse").c_str(), &fuse) == 0 &&
           ::stat(shared_file("syncs").c_str(), &syncs) == 0 && syncs.st_size >= fuse.st_size;
}

void record(int file, const struct stat& synced) {
    // A second name keeps a later file from getting this inode. It exists already after the first sync.
    [[maybe_unused]] const int linked =
        ::linkat(AT_FDCWD, ("/proc/self/fd/" + std::to_string(file)).c_str(), AT_FDCWD,
                 shared_file(std::to_string(synced.st_ino)).c_str(), AT_SYMLINK_FOLLOW);
    const std::array<std::uint64_t, 2> entry{synced.st_ino,
                                             static_cast<std::uint64_t>(synced.st_size)};
    const int syncs = ::open(shared_file("syncs").c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
    if (syncs < 0 || ::write(syncs, entry.data(), sizeof entry) < 0) {
        std::abort();
    }
    ::close(syncs);
}

int sync_with_power(long call, int file) {
    if (has_fuse_blown()) {
        ::kill(::getpid(), SIGKILL);
    }
    struct stat before{};
    const bool is_file = ::fstat(file, &before) == 0 && S_ISREG(before.st_mode);
    const auto result = static_cast<int>(::syscall(call, file));
    if (result == 0) {
        // A directory counts too, as inode 0. Otherwise the power could never fail at the sync that follows it.
        before.st_ino = is_file ? before.st_ino : 0;
        record(file, before);
    }
    return result;
}

}  // namespace

extern "C" {

int fsync(int fd) { return sync_with_power(SYS_fsync, fd); }

int fdatasync(int fildes) { return sync_with_power(SYS_fdatasync, fildes); }
}
