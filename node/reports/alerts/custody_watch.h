// The rules `shortfall` and `missing-day`. They read the banks' rows, and the time of blocks. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "node/reports/alerts/alert.h"
#include "node/reports/journal/bank_calendar.h"

namespace sanquan::alerts {

class CustodyWatch {
  public:
    // The alerts that `row` raises. Rows must come in ledger order. Only a signed day needs the calendar.
    std::vector<Alert> inspect(const journal::Row& row, const journal::BankCalendar& calendar = {});

    // When the next day may go missing. The calendar of that moment decides.
    [[nodiscard]] std::optional<TimeMs> next_deadline() const;
    // The alerts of the first block at or after that deadline. Call it before that block's rows.
    std::vector<Alert> pass_deadline(Height height, TimeMs time,
                                     const journal::BankCalendar& calendar);

    static auto fields(auto& self) { return std::tie(self.accounts_); }

  private:
    struct Account {
        journal::Row last;                // its opening, or its latest signed day
        std::uint64_t first_owed = 0;     // no earlier day can be late
        std::uint64_t accounted_for = 0;  // the last day that was signed or reported; 0: none
        std::uint64_t checked = 0;        // the day on which a deadline last passed

        [[nodiscard]] std::uint64_t awaited() const;
        [[nodiscard]] TimeMs deadline() const;
        static auto fields(auto& self) {
            return std::tie(self.last, self.first_owed, self.accounted_for, self.checked);
        }
    };

    Account& account_of(const journal::Row& row);

    std::vector<Account> accounts_;  // in the order of their opening
};

}  // namespace sanquan::alerts
