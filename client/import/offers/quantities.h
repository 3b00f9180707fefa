// Terms and counts as people write them. The unit may stand in the cell or in its heading. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "client/import/sheets/sheet.h"
#include "client/support/language.h"

namespace sanquan::imports {

constexpr std::uint64_t kTermDayMs = 86'400'000;

struct CellTerm {
    std::uint64_t length_ms = 0;
    bool counts_months = false;   // a month is 30 days, and every twelve are 365
    bool may_be_minutes = false;  // "6m", which is read as months

    // As --term takes it, such as "90d".
    [[nodiscard]] std::string option_text() const;
};

// Reads 90天, 半年, 一年半, "12 months", 6m, or 90 under 期限（天）. kBadRequest.
Result<CellTerm> read_cell_term(const SheetCell& cell, std::string_view heading,
                                const Language& language);

// Reads "1,000", "10.0", 1万次, 5k, or 2 under 次数（万）. "Unlimited" is 0. kBadRequest.
Result<std::uint64_t> read_cell_count(const SheetCell& cell, std::string_view heading,
                                      const Language& language);

}  // namespace sanquan::imports
