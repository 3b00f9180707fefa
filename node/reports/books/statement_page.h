// One page of the books' statement. It continues from its cursor, so it costs what it holds. Pure.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>

#include "node/reports/books/books.h"
#include "node/reports/books/line.h"

namespace sanquan::accounting {

// Where a statement goes on, with the totals of that currency's earlier lines.
struct StatementCursor {
    std::string currency;
    std::optional<journal::Place> after = {};  // none: with the opening balance
    Amount debits = {};
    Amount credits = {};
    Figures figures = {};
};

struct StatementPage {
    journal::Table table;
    std::optional<StatementCursor> next = {};
};

// Returns whether to go on. `shown` is what the reader may see of `whole`. It may start another walk.
using RowTaker = std::function<Result<bool>(const journal::Row& shown, const journal::Row& whole)>;
using RowWalk = std::function<Status(const journal::Filter& filter, const RowTaker& take)>;

// Up to `size` rows. The span's balances are ascending by currency. Without a cursor, the statement has ended.
// kStateMismatch unless the lines lead from each opening balance to its closing balance.
Result<StatementPage> statement_page(const Source& source, const RowWalk& walk, const Span& span,
                                     const std::optional<StatementCursor>& from, std::size_t size);

}  // namespace sanquan::accounting
