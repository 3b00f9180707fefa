// Goal: the year's report is fit to hand on. Method: lay out small sheets, and read the page.
#include "ledger/display/year_paper.h"

#include <algorithm>
#include <string>

#include "ledger/display/word_tables.h"
#include "ledger/display/year_tables.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

void add_counted(books::ReportSheet& sheet, const std::string& name, const std::string& count) {
    sheet.rows.emplace_back().cells = {{name}, {count, books::CellKind::kNumber}};
}

TEST_CASE("year paper: a long table drops zeros, is cut, and totals all rows", "[display]") {
    books::ReportSheet sellers{"complaints/sellers", "", {{"party", ""}, {"complaints", ""}}};
    add_counted(sellers, "Blameless", "0");
    for (int i = 0; i < 50; ++i) {
        add_counted(sellers, "<b>\"\n", "2");
    }
    const YearReport report{.year = "2026", .issuer = "Audit Office", .sheets = {sellers}};
    CHECK(year_table(report, sellers.name).rows.size() == 41);
    const std::string page = year_paper(report);
    CHECK(page.find("Blameless") == std::string::npos);
    std::size_t at = 0;
    for (const char* next :
         {"Audit Office", "Conclusion", "with a complaint: 100;", "first 40 of 50",
          "&#60;b&#62;&#34;\\u{a}", "Total", "How to verify"}) {
        INFO(next);
        at = page.find(next, at);
        REQUIRE(at != std::string::npos);
    }
}

TEST_CASE("year paper: bars are in proportion, also beyond 64 bits", "[display]") {
    for (const std::string rest : {".00", ",000,000,000,000,000,000,000,000,000,000,000.00"}) {
        books::ReportSheet sellers{"market-day/sellers",
                                   "",
                                   {{"party", ""}, {"currency", ""}, {"value", ""}, {"net", ""}}};
        const auto money = [&](const char* first) {
            return books::Cell{first + rest, books::CellKind::kMoney};
        };
        sellers.rows.emplace_back().cells = {{"Large"}, {"CNY"}, money("800"), money("100")};
        books::ReportSheet totals = sellers;
        totals.name = "market-day/totals";
        sellers.rows.emplace_back().cells = {{"Small"}, {"CNY"}, money("4"), money("-40")};
        const std::string page = year_paper({.year = "2026", .sheets = {totals, sellers}});
        std::size_t at = 0;
        for (const char* next : {"width=100.0%", "width=12.5%", "width=0.5%", "width=0%"}) {
            INFO(next);
            at = page.find(next, at);
            REQUIRE(at != std::string::npos);
        }
    }
}

TEST_CASE("year paper: hidden alerts are not counted as none", "[display]") {
    const std::string page =
        year_paper({.year = "2026", .left_out = {{"alerts", Code::kForbidden}}});
    CHECK(page.find("Alerts raised") == std::string::npos);
    CHECK(page.find("“alerts” is hidden") != std::string::npos);
}

TEST_CASE("year paper: every column has a heading in both languages", "[display]") {
    for (const WordRow& row : word_rows("year_tables")) {
        INFO(row[0]);
        CHECK(std::ranges::count(row[4], '|') == std::ranges::count(row[3], '|') + 1);
        CHECK(std::ranges::count(row[5], '|') == std::ranges::count(row[4], '|'));
    }
}

}  // namespace
}  // namespace sanquan
