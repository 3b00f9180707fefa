// Exact sums, and the cells that several reports share. Pure.
#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "ledger/codec/common.pb.h"
#include "ledger/state/read_view.h"
#include "node/reports/journal/table.h"

namespace sanquan::reports {

using journal::Cell;
using journal::Table;
using journal::Tables;
using enum journal::Type;

// The same money can change hands again and again, so turnover can exceed the largest Amount.
class Total {
  public:
    void add(Amount amount);
    void subtract(Amount amount);
    [[nodiscard]] std::string to_string() const;
    auto operator<=>(const Total&) const = default;

  private:
    std::int64_t high_ = 0;  // units of 10^38, rounded down
    Amount low_;
};

struct Turnover {
    std::uint64_t count = 0;
    Total value;

    void add(Amount amount) {
        ++count;
        value.add(amount);
    }
};

// How far `reached` is below `target`.
inline std::uint64_t shortfall(std::uint64_t reached, std::uint64_t target) {
    return reached < target ? target - reached : 0;
}

// "12.05" for 1205.
Cell hundredths(std::uint64_t value);
Cell yes_or_no(bool value);
// Falls back on Chinese when there is no English text.
Cell text_cell(const wire::Text& text);
Cell sector_name(const ReadView& state, const std::string& sector);
// Keeps a reader from taking its own part of the market for the whole.
Table scope_note();

}  // namespace sanquan::reports
