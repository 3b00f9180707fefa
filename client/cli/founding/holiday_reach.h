// How far a network's list of holidays reaches, for the check of a plan and for `sanquan doctor`. Pure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "ledger/display/time_text.h"

namespace sanquan::cli {

// The year that the next 30 days reach, if the spans lack its coming Spring Festival or National Day. Otherwise empty.
// China announces a year's holidays in the autumn before.
inline std::string year_without_holidays(const std::vector<std::string>& spans, TimeMs now) {
    constexpr std::uint64_t kAheadMs = 30 * 86'400'000ULL;
    const std::string year = date_text(TimeMs{now.value + kAheadMs}, Zone()).substr(0, 4);
    const std::string today = date_text(now, Zone());
    const auto lacks = [&](const std::string& first, const std::string& last) {
        return today <= last && std::ranges::none_of(spans, [&](const std::string& span) {
                   return span.substr(0, span.find('.')) <= last &&
                          span.substr(span.rfind('.') + 1) >= first;
               });
    };
    // The lunar year always begins between these two days.
    return lacks(year + "-01-21", year + "-02-20") || lacks(year + "-10-01", year + "-10-01")
               ? year
               : std::string();
}

}  // namespace sanquan::cli
