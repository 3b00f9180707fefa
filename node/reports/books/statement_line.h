// One line of a party's statement: a row of the journal, or the calls of one product and day. Pure.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/reports/books/line.h"
#include "node/reports/journal/row_table.h"

namespace sanquan::accounting {

// The claims that share a line. It stands at the first: at the last, the balance could seem to fall below zero before it.
struct DayOfCalls {
    std::int64_t day = 0;
    std::string asset;
    std::string entry;
    bool is_bought = false;

    auto operator<=>(const DayOfCalls&) const = default;
};

struct StatementLine {
    journal::Row row;  // with the party's own movement only
    Details details;

    [[nodiscard]] DayOfCalls day_of_calls(const std::string& party,
                                          std::int32_t zone_minutes) const;
    void add_claim(const StatementLine& later);
    // Books the line, and returns its cells; the errors of the account and the source.
    Result<std::vector<journal::Cell>> book(const Source& source, journal::Account& account) const;
};

// None if the statement does not list the row.
std::optional<StatementLine> make_line(const std::string& party, const Payment& payment,
                                       const journal::Row& shown, Details details);

// Days since 1970.
std::int64_t day_in_zone(TimeMs time, std::int32_t zone_minutes);

inline journal::Cell opening_cell() { return {"opening", "期初余额"}; }
inline journal::Cell closing_cell() { return {"closing", "期末余额"}; }
// Adds an opening or closing line, of which `cells` are the plain statement's.
void write_edge(journal::Table& table, std::vector<journal::Cell> cells, const journal::Cell& entry,
                const Figures& figures);

}  // namespace sanquan::accounting
