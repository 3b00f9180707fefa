// The tables of the asset contracts: every line is run through the registry; every code of this
// area has a line that expects it.
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

std::set<std::string> run_table(const std::string& name) {
    return run_script(path_in_tree("tests/unit/contracts/") + name, asset_words());
}

}  // namespace

TEST_CASE("The asset contracts answer as their tables say", "[contracts][asset]") {
    std::set<std::string> seen;
    for (const char* table :
         {"asset.table", "appeal.table", "revision.table", "right.table", "stage.table"}) {
        seen.merge(run_table(table));
    }
    for (std::uint32_t number = 4000; number < 4800; ++number) {
        // Sealed orders, meters, the bank and the five rules have their tables among the guarantees.
        const bool is_elsewhere = number >= 4500 && number < 4770;
        if (const auto code = code_from_number(number); code && !is_elsewhere) {
            INFO(text(*code) << " is expected by no line of the tables");
            CHECK(seen.contains(std::string(text(*code))));
        }
    }
}

}  // namespace sanquan::contracts::testing
