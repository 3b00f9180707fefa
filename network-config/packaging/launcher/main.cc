// The launcher that is installed as bin/sanquan and bin/sanquan-node. It is linked statically, so it starts on any Linux.
//
// It chooses the libraries, and hands its process to a dynamic loader, which runs the program of the same name in lib/sanquan.

#include <sys/auxv.h>

#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "network-config/packaging/launcher/enter_loader.h"

namespace {

namespace fs = std::filesystem;

#if defined(__aarch64__)
constexpr const char* kSystemLoader = "/lib/ld-linux-aarch64.so.1";
constexpr const char* kDebianLibraries = "/usr/lib/aarch64-linux-gnu";
#else
constexpr const char* kSystemLoader = "/lib64/ld-linux-x86-64.so.2";
constexpr const char* kDebianLibraries = "/usr/lib/x86_64-linux-gnu";
#endif

// A shell gives the same exit code.
constexpr int kCannotRun = 127;

fs::path own_path() {
    std::error_code error;
    std::string path = fs::read_symlink("/proc/self/exe", error);
    if (error && ::getauxval(AT_SECURE) == 0) {
        // NOLINTNEXTLINE(performance-no-int-to-ptr): the kernel passes the address as a number.
        return fs::canonical(reinterpret_cast<const char*>(::getauxval(AT_EXECFN)), error);
    }
    // A program may start itself again after an upgrade has replaced this file.
    constexpr std::string_view kDeleted = " (deleted)";
    if (path.ends_with(kDeleted)) {
        path.resize(path.size() - kDeleted.size());
    }
    return path;
}

// Since glibc 2.33, a loader holds its version as text. Reading that is much quicker than running it.
bool is_system_glibc_recent() {
    constexpr std::string_view kMark = " release version ";
    std::ostringstream loader;
    loader << std::ifstream(kSystemLoader, std::ios::binary).rdbuf();
    const std::size_t mark = loader.view().find(kMark);
    if (mark == std::string_view::npos) {
        return false;
    }
    const std::string version(loader.view().substr(mark + kMark.size(), 8));
    const std::string bundled = std::to_string(__GLIBC__) + '.' + std::to_string(__GLIBC_MINOR__);
    return ::strverscmp(version.c_str(), bundled.c_str()) >= 0;
}

bool is_system_gcc_recent(const fs::path& bundle) {
    std::error_code error;
    // Without that loader, the system's C++ library was built for musl.
    if (!fs::exists(kSystemLoader, error)) {
        return false;
    }
    for (const fs::path folder : {kDebianLibraries, "/usr/lib64"}) {
        const fs::path file = fs::canonical(folder / "libstdc++.so.6", error);
        if (!error) {
            const fs::path bundled = fs::read_symlink(bundle / "gcc/libstdc++.so.6", error);
            return !error && ::strverscmp(file.filename().c_str(), bundled.c_str()) >= 0;
        }
    }
    return false;
}

// A process has one C library and one C++ library, and the system's PKCS #11 and NSS modules must work with them.
// Both libraries run older code but not newer code, so the newer copy wins.
std::vector<std::string> loader_command(const fs::path& bundle) {
    std::string loader = kSystemLoader;
    std::string libraries = bundle / "lib";
    if (!is_system_glibc_recent()) {
        loader = bundle / "glibc" / fs::path(kSystemLoader).filename();
        libraries += ':' + (bundle / "glibc").string();
    }
    if (!is_system_gcc_recent(bundle)) {
        libraries += ':' + (bundle / "gcc").string();
    }
    // --library-path replaces this variable, and a device's module may depend on it.
    if (const char* more = ::secure_getenv("LD_LIBRARY_PATH"); more != nullptr && *more != '\0') {
        libraries += ':' + std::string(more);
    }
    return {loader, "--library-path", libraries};
}

}  // namespace

int main(int count, char** arguments) {
    const fs::path self = own_path();
    const fs::path bundle = self.parent_path().parent_path() / "lib/sanquan";
    const fs::path program = bundle / self.filename();
    if (std::error_code error; count < 1 || self.empty() || !fs::is_regular_file(program, error)) {
        std::fprintf(stderr,
                     "%s is missing. Leave %s in the unpacked folder, and link to it with ln -s.\n",
                     program.c_str(), self.filename().c_str());
        return kCannotRun;
    }
    if (bundle.native().find_first_of(":;") != std::string::npos) {
        std::fprintf(stderr, "Linux cannot load from %s. Move Sanquan to a path without : and ;.\n",
                     bundle.c_str());
        return kCannotRun;
    }
    std::vector<std::string> command = loader_command(bundle);
    command.insert(command.end(), {"--argv0", arguments[0], program});
    sanquan::enter_loader(command, arguments + 1);
    std::fprintf(stderr, "Cannot load %s: %m. Install Sanquan again.\n", command[0].c_str());
    return kCannotRun;
}
