// A comparison recognises altered copies of an invented table, and not other measurements of the same days and gauges.
#include "client/inspect/scan/comparison.h"

#include "client/inspect/scan/table_counts.h"
#include "tests/support/catch.h"

namespace sanquan::inspect {
namespace {

constexpr const char* kGaugeHeadings = "n,day,gauge,rain,level";
constexpr const char* kGaugeLine = "{0},2026-01-{1:02},G{2},{3}.50,{4}";

// `line` places the line's number, day, gauge, rain and level. The rows are `first`, `first + step` and so on.
std::string gauge_table(const char* headings, const char* line, int first, int step, int rows,
                        std::uint64_t weather = 1) {
    std::string text = std::string(headings) + "\n";
    for (int n = 0; n < rows; ++n) {
        const int row = first + n * step;
        const std::uint64_t noise =
            chain_hash(chain_hash(0, weather), static_cast<std::uint64_t>(row));
        text += fmt::format(fmt::runtime(line), n + 1, row % 25 + 1, row / 25, noise % 60,
                            1900 + noise / 60 % 90) +
                "\n";
    }
    return text;
}

Comparison against_gauges(const std::string& text, std::size_t cells_max = 100'000) {
    HashedTables theirs(cells_max);
    HashedTables mine;
    REQUIRE(read_rows(text, theirs, {}).has_value());
    REQUIRE(read_rows(gauge_table(kGaugeHeadings, kGaugeLine, 0, 1, 500), mine, {}).has_value());
    return compare(theirs, mine);
}

TEST_CASE("a comparison counts the rows of altered copies") {
    const std::pair<std::string, std::uint64_t> cases[] = {
        {gauge_table(kGaugeHeadings, kGaugeLine, 499, -1, 500), 500},
        {gauge_table(kGaugeHeadings, kGaugeLine, 3, 21, 20), 20},
        {gauge_table(kGaugeHeadings, kGaugeLine, 350, 1, 3000), 150},
        {gauge_table("雨量;站点;日期;来源", "{3},5;g{2};2026/1/{1};自测", 0, 2, 250), 250},
        {gauge_table("day,gauge,rain,level", "2026-01-{1:02},G{2},{3}.50,{4}", 0, 1, 500, 2), 0},
        {gauge_table(kGaugeHeadings, kGaugeLine, 0, 1, 500, 2), 0},
        {gauge_table(kGaugeHeadings, kGaugeLine, 500, 1, 500), 0},
        {gauge_table(kGaugeHeadings, kGaugeLine, 0, 1, 0), 0}};
    for (const auto& [text, shared] : cases) {
        INFO(text.substr(0, 80));
        const Comparison result = against_gauges(text);
        CHECK(result.their_shared_rows == shared);
        CHECK(result.my_shared_rows == shared);
    }
}

TEST_CASE("a comparison says that it stopped at its limit") {
    const Comparison result =
        against_gauges(gauge_table(kGaugeHeadings, kGaugeLine, 0, 1, 500), 502);
    CHECK(result.is_partial);
    CHECK(result.their_shared_rows == 100);
}

}  // namespace
}  // namespace sanquan::inspect
