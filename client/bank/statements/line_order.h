// The orders in which banks list their lines. Only the running balance proves one of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "client/bank/statements/statement.h"

namespace sanquan::bank::statements {

struct Link {
    const StatementLine* line = nullptr;
    std::optional<std::int64_t> balance;  // after the line, if the file states it
};
using Chain = std::vector<Link>;

struct ChainCheck {
    std::optional<std::int64_t> opening;
    std::size_t breaks = 0;
    std::size_t first_break = 0;  // an index
    std::int64_t expected = 0;    // the balance that should stand there
};

ChainCheck check_chain(const Chain& chain);

// By days, then by times, then by the place of a return, and last by the bank's numbers.
bool looks_newest_first(const Chain& chain);

// Lines of one day keep their order.
Chain sorted_by_day(Chain chain);

// Whether the days rise, but for lines that were booked a few days after their date.
bool is_nearly_by_day(const Chain& chain);

// Whether all lines of a day show one balance, and a day after the first can prove that it is the closing one.
bool repeats_day_balances(const Chain& chain);

// Moves each day's balance to its last line.
Chain with_day_balances(Chain chain);

// Drops the second copy of a line, as overlapping pages have. Equal transfers differ in their balances.
Chain without_repeats(Chain chain);

// Sorts by day and time, and orders the lines of one moment by their balances if they allow it.
// `opening` decides where lines begin that lead in a circle.
Chain sorted_by_balance(Chain chain, std::optional<std::int64_t> opening);

}  // namespace sanquan::bank::statements
