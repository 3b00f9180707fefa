// Goal: a promise or undeclared identifiers hold an edition back, and anything else only warns. Method: tables of small files.
#include "client/trade/publish/edition_check.h"

#include <string>
#include <utility>

#include "client/trade/column_changes.h"
#include "client/trade/sell/files/file_inspection.h"
#include "tests/support/catch.h"

namespace sanquan::trade {
namespace {

struct CheckedSeries : EditionExpectation {
    explicit CheckedSeries(const char* first) {
        earlier.emplace().result = inspect::inspect_bytes(first);
    }

    void promise() { promised = expected_columns(earlier.value().result); }
    [[nodiscard]] EditionCheck next(const char* file) const {
        return check_edition({}, inspect::inspect_bytes(file), *this);
    }
};

TEST_CASE("what breaks a promise only warns without one", "[publish]") {
    for (const auto& [file, finding] :
         {std::pair{"day,snow\n2026-01-02,4\n", "rain_mm is missing"},
          {"day,rain_mm,wind\n2026-01-02,4,1\n", "wind is new"},
          {"day,rain_mm\n2026-01-02,wet\n", "string instead of number"},
          {"day,rain_mm\n", "no rows"},
          {"<html><body>502 Bad Gateway</body></html>", "cannot be read"}}) {
        CheckedSeries series("day,rain_mm\n2026-01-01,3\n");
        CHECK(series.next(file).refusal == Code::kOk);
        CHECK_THAT(series.next(file).findings.at(0), Catch::Contains(finding));
        series.promise();
        CHECK(series.next(file).refusal == Code::kColumnsPromised);
    }
}

TEST_CASE("a promise allows decimals, gaps, another order and an announced change", "[publish]") {
    CheckedSeries series("day,rain_mm\n2026-01-01,3\n");
    series.promise();
    CHECK(series.next("day;rain_mm\r\n2026-01-02;3.5\r\n").findings.empty());
    CHECK(series.next("day,rain_mm\n2026-01-02,\n").findings.empty());
    const EditionCheck turned = series.next("rain_mm,day\n3,2026-01-02\n");
    CHECK((turned.refusal == Code::kOk && turned.findings.size() == 1));

    series.has_new_columns = true;
    CHECK(series.next("day,rain_mm\n").refusal == Code::kColumnsPromised);
    const EditionCheck wider = series.next("day,rain_mm,wind\n2026-01-02,,1\n");
    CHECK((wider.refusal == Code::kOk && wider.change == "The column wind is new."));
    series.promised = renewed_promise(series.promised, wider.result);
    CHECK(series.promised.at(1).type == "number");

    // A correction keeps the columns of its own time.
    series.has_new_columns = false;
    CHECK(series.next("day,rain_mm\n2026-01-01,4\n").refusal == Code::kColumnsPromised);
    series.corrected = series.earlier;
    CHECK(series.next("day,rain_mm\n2026-01-01,4\n").refusal == Code::kOk);
}

TEST_CASE("an explanation carries over, but not to other columns or to ID numbers", "[publish]") {
    CheckedSeries series("shop,phone\nNorth,13887214509\n");
    series.earlier.value().explanations = {{"phone", "hotlines"}};
    CHECK(series.next("shop,phone\nSouth,15912473068\n").findings.empty());
    CHECK(series.next("shop,phone\nSouth,11010519491231002X\n").refusal ==
          Code::kUndeclaredIdentifiers);
    const char* mailed = "shop,phone\nli@example.org,15912473068\n";
    CHECK(series.next(mailed).refusal == Code::kUndeclaredIdentifiers);
    SECTION("explained") {
        series.not_personal = "shop=its mailbox";
        CHECK(series.next(mailed).findings.empty());
    }
    SECTION("declared") {
        series.is_personal = true;
        CHECK(series.next(mailed).refusal == Code::kOk);
        CHECK_THAT(series.next(mailed).findings.at(1), Catch::Contains("no such identifiers"));
        series.earlier.value().statement = "ST-1";
        series.earlier.value().explanations.clear();
        CHECK(series.next(mailed).refusal == Code::kUndeclaredIdentifiers);
        CHECK(series.next("shop,phone\nSouth,15912473068\n").findings.empty());
        series.has_new_columns = true;
        CHECK(series.next(mailed).refusal == Code::kOk);
        series.has_new_columns = false;
        series.corrected.emplace().result = inspect::inspect_bytes(mailed);
        CHECK(series.next(mailed).refusal == Code::kOk);
    }
}

}  // namespace
}  // namespace sanquan::trade
