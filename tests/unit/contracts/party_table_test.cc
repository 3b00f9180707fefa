// The tables of parties, governance, nodes, drafts, tenders, money and mandates: every line is run through the
// registry; every code of this area has a line that expects it.
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {

TEST_CASE("The contracts of parties, governance and money answer as their tables say",
          "[contracts][party]") {
    const Vocabulary vocabulary = party_words();
    std::set<std::string> seen;
    for (const char* table : {"party.table", "governance.table", "node.table", "draft.table",
                              "tender.table", "money.table"}) {
        seen.merge(run_script(path_in_tree("tests/unit/contracts/") + table, vocabulary));
    }
    for (std::uint32_t number = 3001; number < 3800; ++number) {
        if (const auto code = code_from_number(number)) {
            INFO(text(*code) << " is expected by no line of the tables");
            CHECK(seen.contains(std::string(text(*code))));
        }
    }
}

}  // namespace sanquan::contracts::testing
