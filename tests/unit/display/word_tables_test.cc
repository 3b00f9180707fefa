// Goal: a slip in a word table fails here, and not in a running program. Method: read every table.
#include "ledger/display/word_tables.h"

#include <set>

#include "tests/support/catch.h"

namespace sanquan {
namespace {

TEST_CASE("word tables: rows are equally wide, and no first cell repeats", "[display]") {
    REQUIRE_FALSE(word_files().empty());
    for (const auto& [table, text] : word_files()) {
        std::set<std::string_view> seen;
        for (const WordRow& row : word_rows(table)) {  // it asserts the width
            INFO(table << ": " << row.front());
            CHECK(seen.insert(row.front()).second);
        }
        CHECK(seen.size() > 1);
    }
}

TEST_CASE("word tables: blanks count, and a dash is an empty cell", "[display]") {
    const WordList endings("fact_endings");
    CHECK(endings.find(" before") == "须早于");
    CHECK(endings.find("before").empty());
    CHECK(word_rows("periods").front().front().empty());
}

}  // namespace
}  // namespace sanquan
