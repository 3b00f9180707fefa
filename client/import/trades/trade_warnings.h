// What is odd about a file as a whole. A warning never stops an import.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/import/trades/trade_rows.h"
#include "client/support/session.h"

namespace sanquan::imports {

struct TradeWarning {
    std::string kind;  // for programs; docs/reference/trade-import.md lists them
    std::string message;
    std::vector<std::size_t> rows;
};

// The file under review, with one entry of `trades` for each row of `table`.
struct TradeReview {
    const Session& session;
    const SheetTable& table;
    const TradeRules& rules;
    const std::vector<TradeRow>& trades;
    std::vector<TradeWarning> warnings;

    // Warns of the sales still to be booked whose index is odd. `message` gets the index of the first.
    template <typename IsOdd, typename Message>
    void warn(const char* kind, const IsOdd& is_odd, const Message& message) {
        TradeWarning warning{kind, "", {}};
        for (std::size_t i = 0; i < trades.size(); ++i) {
            if (trades[i].is_sale() && trades[i].status != TradeStatus::kAlreadyDone && is_odd(i)) {
                if (warning.rows.empty()) {
                    warning.message = message(i);
                }
                warning.rows.push_back(trades[i].number);
            }
        }
        if (!warning.rows.empty()) {
            warnings.push_back(std::move(warning));
        }
    }

    [[nodiscard]] std::string heading(std::size_t column) const {
        return plain_cell_at(table.header, column);
    }
    [[nodiscard]] std::string cell(std::size_t row, std::size_t column) const {
        return plain_cell_at(table.rows[row], column);
    }
};

// Prices, repeated and hidden rows, totals, references and statuses.
void warn_of_odd_rows(TradeReview& review);

// Facts in the rows that contradict the way in which they would be booked.
void warn_of_contradictions(TradeReview& review);

// `reported` holds the references that a result file calls booked.
void warn_of_lost_bookings(TradeReview& review, const std::set<std::string>& reported);

}  // namespace sanquan::imports
