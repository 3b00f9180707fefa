// The table of the market contracts: every line is run through the registry with the invariants; every code of this area
// has a line that expects it.
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

constexpr std::uint32_t kFirstCode = 4800;
constexpr std::uint32_t kLastCode = 4899;

TEST_CASE("the market's rules, line by line", "[contracts][market]") {
    const auto seen = run_script(path_in_tree("tests/unit/contracts/market.table"), market_words());
    for (std::uint32_t number = kFirstCode; number <= kLastCode; ++number) {
        if (const auto code = code_from_number(number)) {
            CAPTURE(text(*code));
            CHECK(seen.contains(std::string(text(*code))));
        }
    }
}

}  // namespace
}  // namespace sanquan::contracts::testing
