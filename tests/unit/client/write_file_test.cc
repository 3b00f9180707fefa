// Goal: a file that a command replaces is the old or the new one, never half or gone. Method: a limit on the size of files,
// which the system enforces as it would a full disk.
#include "client/support/write_file.h"

#include <sys/resource.h>

#include <csignal>
#include <fstream>
#include <iterator>

#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::cli {
namespace {

namespace fs = std::filesystem;

std::string text_of(const fs::path& file) {
    std::ifstream stream(file, std::ios::binary);
    return {std::istreambuf_iterator<char>(stream), {}};
}

// Files of this process grow to `bytes` at most while it lives.
struct FullDisk {
    explicit FullDisk(rlim_t bytes) {
        ::getrlimit(RLIMIT_FSIZE, &before);
        const rlimit now{bytes, before.rlim_max};
        ::setrlimit(RLIMIT_FSIZE, &now);
    }
    FullDisk(const FullDisk&) = delete;
    FullDisk& operator=(const FullDisk&) = delete;
    ~FullDisk() {
        ::setrlimit(RLIMIT_FSIZE, &before);
        std::signal(SIGXFSZ, handler);
    }
    rlimit before{};
    void (*handler)(int) = std::signal(SIGXFSZ, SIG_IGN);
};

TEST_CASE("a full disk leaves the file that was to be replaced", "[cli][files]") {
    const TemporaryFolder folder;
    const fs::path file = folder.path / "redeem.tx";
    REQUIRE(replace_file(file, "signed by one"));
    const Status refused = [&] {
        const FullDisk disk(16);
        return replace_file(file, "signed by one and by another");
    }();
    REQUIRE_FALSE(refused);
    CHECK(refused.error().code == Code::kIo);
    CHECK(text_of(file) == "signed by one");
    CHECK(std::distance(fs::directory_iterator(folder.path), {}) == 1);
    REQUIRE(replace_file(file, "signed by one and by another"));
    CHECK(text_of(file) == "signed by one and by another");
}

TEST_CASE("a replaced file keeps its mode and the links to it", "[cli][files]") {
    const TemporaryFolder folder;
    const fs::path file = folder.path / "file";
    const fs::path link = folder.path / "link";
    const auto mode = fs::perms::owner_read | fs::perms::owner_write;
    REQUIRE(replace_file(file, "old"));
    fs::permissions(file, mode);
    fs::create_symlink("file", link);
    REQUIRE(replace_file(link, "new"));
    CHECK(fs::is_symlink(link));
    CHECK(text_of(file) == "new");
    CHECK(fs::status(file).permissions() == mode);
    CHECK(replace_file("/dev/null", "nothing"));
    CHECK(fs::is_character_file("/dev/null"));
}

}  // namespace
}  // namespace sanquan::cli
