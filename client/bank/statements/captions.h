// What the rows around a statement's lines say: the account, the period, balances and totals.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "client/bank/statements/draft.h"

namespace sanquan::bank::statements {

struct Caption {
    Scope scope;
    std::vector<std::string> days;  // the ends of the period
    std::vector<std::pair<Measure, std::string>> figures;
    bool has_other_unit = false;  // amounts are in 万元, 分 or the like
};

// Reads "账号: 123" in one cell or two. With `values`, each label's value stands below it.
Caption read_caption(const imports::SheetRow& row, const imports::SheetRow* values = nullptr);

// The label of a row that uses the table's columns, but is no transfer.
enum class RowLabel : std::uint8_t {
    kNone,
    kOpening,
    kClosing,
    kBalance,  // at this place, as at the end of a day or a page
    kTotal,
    kOther,  // a count, a page's number, or a total that includes earlier statements
};

RowLabel label_of(const imports::SheetRow& row);

}  // namespace sanquan::bank::statements
