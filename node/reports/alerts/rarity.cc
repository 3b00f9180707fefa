#include "node/reports/alerts/rarity.h"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <functional>
#include <utility>

namespace sanquan::alerts {
namespace {

constexpr Points kPointsPerBit = 100;
constexpr Points kBitsPerDoubling = 4;
// A new market has nothing to compare with, so every market is taken to have so many more values, of which one is large.
constexpr std::size_t kAssumedValues = 20;
constexpr std::size_t kExcessOneIn = 100;

// The binary logarithm of a positive number. Each squaring gives one more binary digit.
Points log_points(std::uint64_t number) {
    constexpr unsigned kFractionBits = 31;
    constexpr unsigned kDigits = 12;
    const auto zeros = static_cast<unsigned>(std::countl_zero(number));
    std::uint64_t digits = (2 * kFractionBits) + 1 - zeros;
    std::uint64_t rest = (number << zeros) >> (kFractionBits + 1);
    for (unsigned i = 0; i < kDigits; ++i) {
        rest = (rest * rest) >> kFractionBits;
        const std::uint64_t digit = rest >> (kFractionBits + 1);
        rest >>= digit;
        digits = (2 * digits) + digit;
    }
    return static_cast<Points>(digits) * kPointsPerBit / Points{1U << kDigits};
}

}  // namespace

Rarity::Rarity(std::vector<std::uint64_t> market) : market_(std::move(market)) {
    std::ranges::sort(market_);
}

// If a share p of the others reaches the k-th largest of n values, chance gives k such values at most C(n, k) * p^k of the time.
Points Rarity::of(std::vector<std::uint64_t> own) const {
    std::ranges::sort(own, std::greater<>());
    const Points others = log_points(market_.size() - own.size() + kAssumedValues);
    Points choices = 0;
    Points most = 0;
    for (std::size_t k = 1; k <= own.size() && own[k - 1] > 0; ++k) {
        const auto reaching =
            static_cast<std::size_t>(market_.end() - std::ranges::lower_bound(market_, own[k - 1]));
        choices += log_points(own.size() - k + 1) - log_points(k);
        const Points each = others - log_points(reaching - k + 1);
        most = std::max(most, (static_cast<Points>(k) * each) - choices);
    }
    return most;
}

Points Rarity::excess(std::uint64_t value, std::uint64_t ordinary) const {
    if (const std::size_t above = 1 + (market_.size() / kExcessOneIn); above < market_.size()) {
        ordinary = std::max(ordinary, market_[market_.size() - above - 1]);
    }
    return value > ordinary ? kBitsPerDoubling * (log_points(value) - log_points(ordinary)) : 0;
}

}  // namespace sanquan::alerts
