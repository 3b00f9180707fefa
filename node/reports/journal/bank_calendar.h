// The days for which a bank owes a signed result: working days, or before rules version 5 all days. Pure.
#pragma once

#include <cstdint>
#include <vector>

#include "ledger/base/ids.h"
#include "ledger/state/read_view.h"

namespace sanquan::journal {

class BankCalendar {
  public:
    BankCalendar() = default;  // every day is owed
    BankCalendar(const ReadView& state, Height height);

    [[nodiscard]] std::uint64_t first_from(std::uint64_t day) const;
    [[nodiscard]] std::vector<std::uint64_t> between(std::uint64_t first, std::uint64_t last) const;

    // A day's statement comes on the next working day, and the bank has all of that day to sign it.
    [[nodiscard]] TimeMs signature_due(std::uint64_t day) const;
    // The days from `first` on whose signatures are late.
    [[nodiscard]] std::vector<std::uint64_t> overdue(std::uint64_t first, TimeMs now) const;

  private:
    const ReadView* state_ = nullptr;
};

}  // namespace sanquan::journal
