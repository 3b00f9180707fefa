// Preloaded into a node: shifts what time it is by SKEW_SECONDS and leaves the monotonic clock alone.
// If SKEW_WHILE names a file, removing that file corrects the clock.
// If SKEW_FILE names one, its size adds so many seconds: a test moves many clocks at once by resizing it.
//
// libfaketime does not start beside jemalloc, which asks for the time while it is
// being set up; this calls the kernel and needs nothing set up.
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <ctime>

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

}  // namespace

extern "C" {

int clock_gettime(clockid_t clock, timespec* time) noexcept {
    const long result = ::syscall(SYS_clock_gettime, clock, time);
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) {
        time->tv_sec += skew_seconds() + added_seconds();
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
