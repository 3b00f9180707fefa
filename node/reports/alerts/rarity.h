// How unlikely some values are in the market from which they come. Pure, so it counts in whole numbers.
#pragma once

#include <cstdint>
#include <vector>

namespace sanquan::alerts {

// Hundredths of a bit: 100 more means half as likely.
using Points = std::int64_t;

// A larger value is more suspicious, and 0 is ordinary.
class Rarity {
  public:
    explicit Rarity(std::vector<std::uint64_t> market);

    // How unlikely it is that as many values of the market include such large ones. `own` is a part of the market.
    [[nodiscard]] Points of(std::vector<std::uint64_t> own) const;
    // The largest value is equally rare however large it is, so this counts its doublings beyond 99 % of the market.
    [[nodiscard]] Points excess(std::uint64_t value, std::uint64_t ordinary) const;

  private:
    std::vector<std::uint64_t> market_;  // ascending
};

}  // namespace sanquan::alerts
