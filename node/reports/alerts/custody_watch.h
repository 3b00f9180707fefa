// The rules `shortfall` and `missing-day`. They read the banks' rows, and the time of blocks. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/reports/alerts/alert.h"

namespace sanquan::alerts {

class CustodyWatch {
  public:
    // The alerts that `row` raises. Rows must come in ledger order.
    std::vector<Alert> inspect(const journal::Row& row);

    // When the next day goes missing, unless its bank signs it first.
    [[nodiscard]] std::optional<TimeMs> next_deadline() const;
    // The alerts of the first block at or after that deadline. Call it before that block's rows.
    std::vector<Alert> pass_deadline(Height height, TimeMs time);

  private:
    struct Account {
        journal::Row last;                // its opening, or its latest signed day
        std::uint64_t first_owed = 0;     // no earlier day can be late
        std::uint64_t accounted_for = 0;  // the last day that was signed or reported; 0: none

        [[nodiscard]] std::uint64_t awaited() const;
    };

    Account& account_of(const journal::Row& row);

    std::vector<Account> accounts_;  // in the order of their opening
};

}  // namespace sanquan::alerts
