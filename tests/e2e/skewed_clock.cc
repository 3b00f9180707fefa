// Preloaded into a node: shifts what time it is by SKEW_SECONDS and leaves the monotonic clock alone.
// If SKEW_WHILE names a file, removing that file corrects the clock.
// If SKEW_FILE names one, its size adds so many seconds: a test moves many clocks at once by resizing it.
// SKEW_ALL_SECONDS adds to both, and to the times of files: scripts/on_date.sh moves whole tests with it.
//
// libfaketime does not start beside jemalloc, which asks for the time while it is
// being set up; this calls the kernel and needs nothing set up.
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <ctime>
#include <filesystem>

namespace {

bool is_corrected() {
    const char* file = std::getenv("SKEW_WHILE");
    const int before = errno;
    const bool is_gone = file != nullptr && ::syscall(SYS_faccessat, AT_FDCWD, file, F_OK) != 0;
    errno = before;
    return is_gone;
}

long added_seconds() {
    const char* file = std::getenv("SKEW_FILE");
    const int before = errno;
    struct stat found{};
    const bool is_there =
        file != nullptr && ::syscall(SYS_newfstatat, AT_FDCWD, file, &found, 0) == 0;
    errno = before;
    return is_there ? found.st_size : 0;
}

long skew_seconds() {
    const char* text = std::getenv("SKEW_SECONDS");
    return text == nullptr || is_corrected() ? 0 : std::strtol(text, nullptr, 10);
}

long all_seconds() {
    const char* text = std::getenv("SKEW_ALL_SECONDS");
    return text == nullptr ? 0 : std::strtol(text, nullptr, 10);
}

}  // namespace

// The kernel dates files by the true clock, so a new file would look weeks old. The product asks
// for a file's age only through these two, while build tools and git must see the true times.
std::filesystem::file_time_type std::filesystem::last_write_time(const path& file,
                                                                 error_code& error) noexcept {
    struct stat found{};
    error.assign(::stat(file.c_str(), &found) == 0 ? 0 : errno, generic_category());
    const chrono::sys_seconds whole{chrono::seconds(found.st_mtim.tv_sec + all_seconds())};
    return error ? file_time_type::min()
                 : chrono::file_clock::from_sys(whole + chrono::nanoseconds(found.st_mtim.tv_nsec));
}

void std::filesystem::last_write_time(const path& file, file_time_type time,
                                      error_code& error) noexcept {
    const auto exact = chrono::file_clock::to_sys(time).time_since_epoch();
    const auto whole = chrono::floor<chrono::seconds>(exact);
    const timespec times[] = {{0, UTIME_OMIT},
                              {whole.count() - all_seconds(), (exact - whole).count()}};
    error.assign(::utimensat(AT_FDCWD, file.c_str(), times, 0) == 0 ? 0 : errno,
                 generic_category());
}

extern "C" {

int clock_gettime(clockid_t clock, timespec* time) noexcept {
    const long result = ::syscall(SYS_clock_gettime, clock, time);
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) {
        time->tv_sec += skew_seconds() + added_seconds() + all_seconds();
    }
    return static_cast<int>(result);
}

time_t time(time_t* out) noexcept {
    timespec now{};
    clock_gettime(CLOCK_REALTIME, &now);
    if (out != nullptr) {
        *out = now.tv_sec;
    }
    return now.tv_sec;
}

int gettimeofday(timeval* out, void* /*zone*/) noexcept {
    timespec now{};
    clock_gettime(CLOCK_REALTIME, &now);
    out->tv_sec = now.tv_sec;
    out->tv_usec = now.tv_nsec / 1'000;
    return 0;
}
}
