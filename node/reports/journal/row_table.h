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

inline bool is_claim(const Row& row) {
    return row.kind != Kind::kRefusal && row.operation == "claim_meter";
}

// The licence runs on after such a refund.
inline bool is_sellers_refund(const Row& row) {
    return row.kind == Kind::kRefund && row.operation == "refund_order";
}

// The kinds that a statement must read: all but some frequent ones that never move money.
std::vector<Kind> kinds_with_money();

// A party's money in one currency, part of the way through a statement.
struct Account {
    std::string party;
    std::string currency;
    Amount balance = {};
    Amount debits = {};
    Amount credits = {};
    std::optional<Place> last = {};  // the row that was booked last

    // Calls are paid from a deposit or in advance. They move no balance of the buyer, but both parties' statements list them.
    // So they do a refund that the seller draws wholly from a deposit.
    [[nodiscard]] bool lists(const Row& row) const {
        return row.currency == currency &&
               (row.movement_of(party) != nullptr || ((is_claim(row) || is_sellers_refund(row)) &&
                                                      (party == row.buyer || party == row.seller)));
    }
    [[nodiscard]] std::vector<Cell> opening_cells(Height height) const;
    // Books a row that the account lists, and returns its line; kAmountOverflow, kAmountUnderflow.
    Result<std::vector<Cell>> book(const Row& row);
    [[nodiscard]] std::vector<Cell> closing_cells(Height height, TimeMs time) const;
};

}  // namespace sanquan::journal
