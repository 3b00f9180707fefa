// What the books of one party are made from. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/reports/journal/table.h"
#include "node/reports/source.h"

namespace sanquan::accounting {

// `shown` is what the reader may see of `whole`.
using RowVisitor = std::function<Status(const journal::Row& shown, const journal::Row& whole)>;

struct Source {
    const ReadView&
        state;  // the present one, because a month's invoices are recorded after its end
    std::string party;
    // The party's rows of the period, until the visitor fails.
    std::function<Status(const RowVisitor& visit)> walk;
    std::function<Status(ByteView prefix, const reports::RecordVisitor& visit)> scan;
    // The buyer's own reference, which may be hidden. It is never asked for during a walk.
    std::function<Result<journal::Cell>(const std::string& order)> order_reference;
};

// The rows of each table that one answer holds.
struct Page {
    std::size_t first = 0;
    std::size_t size = SIZE_MAX;
    bool has_more = false;

    [[nodiscard]] bool takes(std::size_t row) {
        has_more = has_more || (row >= first && row - first >= size);
        return row >= first && row - first < size;
    }
};

struct InvoiceQuery {
    std::vector<std::string> months;
    std::string currency = {};                      // empty: all
    TimeMs recorded_until{UINT64_MAX};              // keeps the pages of one answer in step
    std::optional<std::uint32_t> assumed_vat = {};  // for the party's income without a stated rate
    bool is_as_issued = false;  // lists prepaid orders, and rounds VAT once for each invoice
    // The other parties are divided into so many parts, and only one of these counts.
    std::uint32_t part = 1;
    std::uint32_t parts = 1;
};

template <typename Value>
void append(std::vector<Value>& values, std::vector<Value> more) {
    values.insert(values.end(), std::make_move_iterator(more.begin()),
                  std::make_move_iterator(more.end()));
}

}  // namespace sanquan::accounting
