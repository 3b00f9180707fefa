// The books give the figures that docs/reference/books.md defines. books.table runs real operations and asks for the tables.
#include "node/reports/books/books.h"

#include <algorithm>
#include <string>
#include <vector>

#include "contracts/invoices/months.h"
#include "contracts/money/vat.h"
#include "node/reports/books/statement_page.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/journal_check.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

// All rows of a story stand at one place, but pages must tell them apart.
std::vector<journal::Row> rows_of_month(const std::string& month) {
    std::vector<journal::Row> rows;
    for (const journal::Row& row : *story_rows) {
        if (month_at(row.time) == month) {
            rows.push_back(row);
            rows.back().place.height.value = rows.size();
        }
    }
    return rows;
}

accounting::Source source_of_month(const World& world, const std::string& party,
                                   const std::string& month) {
    const auto walk = [month](const accounting::RowVisitor& visit) -> Status {
        for (const journal::Row& row : rows_of_month(month)) {
            SANQUAN_TRY(visit(row, row));
        }
        return {};
    };
    const auto scan = [&world](ByteView prefix, const reports::RecordVisitor& visit) {
        for (const auto& [key, value] : scan_of(world.state())(prefix, "", 10'000)) {
            visit(key, value);
        }
        return Status();
    };
    return {world.state(), party, walk, scan, [](const std::string&) { return journal::Cell(); }};
}

// A world keeps no past, so this takes the later movements back.
Amount balance_before_month(const World& world, const std::string& party, std::uint32_t month) {
    accounting::Sum balance = accounting::sum_of(balance_of(world.state(), party, "CNY"));
    for (const journal::Row& row : *story_rows) {
        if (const auto* moved = row.movement_of(party);
            moved != nullptr && month_at(row.time) >= month_text(month)) {
            balance += accounting::sum_of(moved->amount) * (moved->is_debit ? 1 : -1);
        }
    }
    return accounting::magnitude_of(balance);
}

journal::Table table_of_month(const World& world, const std::vector<std::string>& given,
                              std::size_t page_size) {
    const std::uint32_t month = *month_number(given[1]);
    accounting::Span span;
    span.balances = {{"CNY", balance_before_month(world, given[0], month),
                      balance_before_month(world, given[0], month + 1)}};
    span.last = Height{UINT64_MAX};
    const accounting::Source source = source_of_month(world, given[0], given[1]);
    const auto matched =
        accounting::match_month(source, span, {.months = {given[1]}, .is_as_issued = true});
    REQUIRE(matched);
    const journal::RowList rows(rows_of_month(given[1]));
    const auto walk = [&](journal::Filter filter, const accounting::RowTaker& take) {
        filter.party.clear();  // the ids of a story are too short to stand among a row's `others`
        return rows.walk(filter, [&](const journal::Row& row) { return take(row, row).value(); });
    };
    std::optional place = accounting::StatementCursor();
    journal::Table whole;
    for (accounting::Page page{0, page_size};; page = {page.first + page_size, page_size}) {
        const auto lines = accounting::statement_page(source, walk, span, place, page_size);
        REQUIRE(lines);
        place = lines->next;
        const auto tables = accounting::month(source, **matched, lines->table, page);
        REQUIRE(tables);
        const auto table = std::ranges::find(*tables, given[2], &journal::Table::name);
        REQUIRE(table != tables->end());
        whole.columns = table->columns;
        accounting::append(whole.rows, table->rows);
        if (!page.has_more && !place) {
            return whole;
        }
    }
}

// ask books PARTY MONTH TABLE COLUMN…: commas part the rows, colons the cells, and "+" the words of a cell.
std::string ask_books(const World& world, const std::vector<std::string>& given) {
    const journal::Table table = table_of_month(world, given, 1'000);
    CHECK((table_of_month(world, given, 1).rows == table.rows));
    std::string text;
    for (const auto& row : table.rows) {
        REQUIRE(row.size() == table.columns.size());
        for (std::size_t i = 3; i < given.size(); ++i) {
            const auto column = std::ranges::find(table.columns, given[i], &journal::Column::name);
            text.append(i == 3 ? "," : ":")
                .append(row.at(static_cast<std::size_t>(column - table.columns.begin())).text);
        }
    }
    std::ranges::replace(text, ' ', '+');
    return text.empty() ? "none" : text.substr(1);
}

}  // namespace

TEST_CASE("The books follow every way to be paid to its invoice", "[books]") {
    static std::vector<journal::Row> rows;
    Vocabulary words = market_words();
    words.functions.merge(party_words().functions);
    words.functions.merge(meter_words().functions);
    words.questions["books"] = ask_books;
    words.commands["open_books"] = [](World&, const std::vector<std::string>&) { rows.clear(); };
    story_rows = &rows;
    CHECK_FALSE(run_script(path_in_tree("tests/unit/contracts/books.table"), words).empty());
    story_rows = nullptr;
}

TEST_CASE("VAT is rounded to the nearest fen, for any price", "[books]") {
    wire::VatRate rate;
    rate.set_rate_basis_points(600);
    CHECK(vat_of(Amount(50'000), rate) == Amount(2'830));
    rate.set_not_included(true);
    CHECK(vat_of(Amount(24), rate) == Amount(1));
    CHECK(vat_of(Amount(25), rate) == Amount(2));
    CHECK(vat_of(*Amount::parse("1" + std::string(38, '0')), rate).to_string() ==
          "6" + std::string(36, '0'));
}

TEST_CASE("A month ends at midnight in Beijing", "[books]") {
    CHECK(month_at(TimeMs{1'798'732'799'999}) == "2026-12");
    CHECK(month_at(TimeMs{1'798'732'800'000}) == "2027-01");
    for (const char* wrong :
         {"", "2027-1", "2027-00", "2027-13", "2027/01", "0027-01", "2027-01-01"}) {
        CHECK_FALSE(month_number(wrong));
    }
}

}  // namespace sanquan::contracts::testing
