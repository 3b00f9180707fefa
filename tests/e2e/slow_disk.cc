// Preloaded by aged_network.py: every sync takes SYNC_MICROSECONDS on any machine, and makes nothing durable.
#include <unistd.h>

#include <cstdlib>

namespace {

int pretend_to_sync() {
    const char* text = std::getenv("SYNC_MICROSECONDS");
    if (text != nullptr) {
        ::usleep(static_cast<useconds_t>(std::strtoul(text, nullptr, 10)));
    }
    return 0;
}

}  // namespace

extern "C" {

int fsync(int /*fd*/) { return pretend_to_sync(); }

int fdatasync(int /*fildes*/) { return pretend_to_sync(); }
}
