// The rules keep what docs/reference/guarantees.md says: each table in guarantees/ plays the harms under every rules version.
// To run one table: ledger_test -# '[#guarantees_test]' -c orders
// With SANQUAN_TABLE_RULES=5 in the environment, its stories start under that version alone.
#include <filesystem>
#include <set>

#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {

TEST_CASE("The guarantees hold as their tables say", "[contracts][guarantees]") {
    Vocabulary all = party_words();
    for (Vocabulary more : {asset_words(), market_words(), sealed_words(), server_words(),
                            meter_words(), edition_words(), bank_words()}) {
        all.questions.merge(more.questions);
        all.commands.merge(more.commands);
        all.functions.merge(more.functions);
    }
    std::set<std::filesystem::path> tables;
    for (const auto& entry :
         std::filesystem::directory_iterator(path_in_tree("tests/unit/contracts/guarantees"))) {
        if (entry.path().extension() == ".table") {
            tables.insert(entry.path());
        }
    }
    REQUIRE_FALSE(tables.empty());
    for (const auto& table : tables) {
        DYNAMIC_SECTION(table.stem().string()) { CHECK_FALSE(run_script(table, all).empty()); }
    }
}

}  // namespace sanquan::contracts::testing
