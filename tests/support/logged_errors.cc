#include "tests/support/logged_errors.h"

#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iterator>

#include "ledger/base/assert.h"
#include "node/base/log.h"

namespace sanquan::testing {

std::string logged_errors() {
    static std::ifstream log = [] {
        const auto file = std::filesystem::temp_directory_path() /
                          ("sanquan-unit-node-" + std::to_string(::getpid()) + ".log");
        SANQUAN_ASSERT(node::start_log("error", file).has_value());
        std::ifstream stream(file, std::ios::binary);
        std::filesystem::remove(file);  // both hold it open
        return stream;
    }();
    log.clear();
    return {std::istreambuf_iterator<char>(log), {}};
}

}  // namespace sanquan::testing
