// Journal rows and statements as tables. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/reports/journal/row.h"
#include "node/reports/journal/table.h"

namespace sanquan::journal {

// Both have columns and no rows yet.
Table journal_table();
Table statement_table();

std::vector<Cell> journal_cells(const Row& row);

// A party's money in one currency, part of the way through a statement.
struct Account {
    std::string party;
    std::string currency;
    Amount balance = {};
    Amount debits = {};
    Amount credits = {};
    std::optional<Place> last = {};  // the row that was booked last

    [[nodiscard]] bool is_moved_by(const Row& row) const {
        return row.currency == currency && row.movement_of(party) != nullptr;
    }
    [[nodiscard]] std::vector<Cell> opening_cells(Height height) const;
    // Books a row that moves the account, and returns its line; kAmountOverflow, kAmountUnderflow.
    Result<std::vector<Cell>> book(const Row& row);
    [[nodiscard]] std::vector<Cell> closing_cells(Height height, TimeMs time) const;
};

}  // namespace sanquan::journal
