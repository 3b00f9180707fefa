// The tables of docs/reference/books.md. Each passes on the errors of its source, and gives kTooLong for too many sales. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/reports/books/source.h"

namespace sanquan::accounting {

// From the state before and after the period.
struct Balance {
    std::string currency;
    Amount opening;
    Amount closing;
};

struct Span {
    Height before;
    Height last;
    TimeMs last_time;
    std::vector<Balance> balances;
    std::int32_t zone_minutes = 8 * 60;
    bool is_closed = false;     // no further block can fall into it
    bool shows_unused = false;  // an account with no money and no line
};

// This and `month` give kStateMismatch unless the lines lead from each opening balance to its closing balance.
Result<journal::Tables> statement(const Source& source, const Span& span, Page& page);
Result<journal::Tables> invoices(const Source& source, const InvoiceQuery& query, Page& page);
// The query names one month.
Result<journal::Tables> month(const Source& source, const Span& span, const InvoiceQuery& query,
                              Page& page);

}  // namespace sanquan::accounting
