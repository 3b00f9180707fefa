// Matched invoices as tables. Pure.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "node/reports/books/invoicing.h"

namespace sanquan::accounting {

// The sums of some items.
struct Tally {
    Sum paid = 0;
    Sum vat = 0;
    Sum total = 0;
    Sum invoiced = 0;
    std::uint64_t items = 0;
    bool lacks_rate = false;
    bool has_exempt = false;
    std::set<std::uint32_t> rates;
    std::set<std::string> invoices;
    std::set<std::string> corrects;

    void add(const Item& item);
    [[nodiscard]] journal::Cell status_cell() const;
    [[nodiscard]] journal::Cell invoices_cell() const;

    static std::vector<journal::Column> columns();
    // A credit note's amounts are negative, as on paper. What is invoiced and missing is positive, as it is recorded.
    [[nodiscard]] std::vector<journal::Cell> cells(const Heading& heading) const;
};

// The tables to_issue, to_receive, items and recorded, and prepaid on request.
Result<journal::Tables> invoice_tables(const Source& source, const Invoicing& invoicing,
                                       Page& page);

}  // namespace sanquan::accounting
