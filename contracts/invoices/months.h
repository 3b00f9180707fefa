// The months of the books, as in "2026-12". They follow Beijing time, so that both sides of an invoice mean the same payments. Pure.
//
// Example: a payment at 16:00 UTC on 31 December 2026 belongs to "2027-01", because that is
// midnight in Beijing.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "contracts/core/explain.h"
#include "ledger/base/number.h"

namespace sanquan::contracts {

inline std::string month_at(TimeMs time) {
    constexpr std::uint64_t kBeijingMs = 8 * 3'600'000;
    return iso_time(TimeMs{time.value + kBeijingMs}).substr(0, 7);
}

// Months are numbered from January of the year 0.
inline std::string month_text(std::uint32_t number) {
    const std::uint32_t month = (number % 12) + 1;
    return std::to_string(number / 12)
        .append(month < 10 ? "-0" : "-")
        .append(std::to_string(month));
}

inline std::optional<std::uint32_t> month_number(std::string_view text) {
    if (text.size() != 7) {
        return std::nullopt;
    }
    const auto year = parse_whole<std::uint32_t>(text.substr(0, 4)).value_or(0);
    const auto month = parse_whole<std::uint32_t>(text.substr(text[5] == '0' ? 6 : 5)).value_or(0);
    const std::uint32_t number = (year * 12) + month - 1;
    return year >= 1970 && month_text(number) == text ? std::optional(number) : std::nullopt;
}

}  // namespace sanquan::contracts
