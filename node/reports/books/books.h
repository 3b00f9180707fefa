// The tables of docs/reference/books.md. Each passes on the errors of its source, and gives kTooLong for too many sales. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "node/reports/books/invoicing.h"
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

// All that needs the whole period. Every page is made from it, and it outlives its source.
struct Matched {
    Matched(const Source& source, const InvoiceQuery& query) : invoicing(source, query) {}

    Invoicing invoicing;
    // These two only for a month.
    journal::Tables totals;
    std::map<std::pair<journal::Place, std::size_t>, const Item*> items;  // by line and serial
};
using MatchedPtr = std::unique_ptr<Matched>;

// For invoice_tables.
Result<MatchedPtr> match_invoices(const Source& source, const InvoiceQuery& query);
// The query names one month. kStateMismatch unless the lines lead from each opening balance to its closing balance.
Result<MatchedPtr> match_month(const Source& source, const Span& span, const InvoiceQuery& query);
// `statement` is the same page of the month's statement (statement_page.h).
Result<journal::Tables> month(const Source& source, const Matched& matched,
                              journal::Table statement, Page& page);

}  // namespace sanquan::accounting
