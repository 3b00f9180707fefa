// How far a network's list of holidays reaches, for the check of a plan and for `sanquan doctor`. Pure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "ledger/display/time_text.h"

namespace sanquan::cli {

// The year that the next 30 days reach, if none of the spans begins in it. Otherwise empty.
// China announces a year's holidays in the autumn before.
inline std::string year_without_holidays(const std::vector<std::string>& spans, TimeMs now) {
    constexpr std::uint64_t kAheadMs = 30 * 86'400'000ULL;
    const std::string year = date_text(TimeMs{now.value + kAheadMs}, Zone()).substr(0, 4);
    const auto is_in_year = [&](const std::string& span) { return span.starts_with(year); };
    return std::ranges::any_of(spans, is_in_year) ? std::string() : year;
}

}  // namespace sanquan::cli
