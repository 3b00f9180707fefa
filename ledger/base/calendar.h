// The Gregorian calendar in whole numbers. Rules depend on these answers, so they never change. Pure; any thread.
#pragma once

#include <cstdint>

namespace sanquan {

// For a month from 1 to 12.
constexpr int days_in_month(std::int64_t year, std::int64_t month) {
    if (month == 2) {
        return year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29 : 28;
    }
    return month == 4 || month == 6 || month == 9 || month == 11 ? 30 : 31;
}

// Days from 1970-01-01 to a valid date of the year 1 or later.
constexpr std::int64_t days_since_epoch(std::int64_t year, std::int64_t month, std::int64_t day) {
    constexpr std::int64_t kDaysTo1970 = 719'162;
    const std::int64_t before = year - 1;
    std::int64_t days = before * 365 + before / 4 - before / 100 + before / 400 - kDaysTo1970;
    for (std::int64_t earlier = 1; earlier < month; ++earlier) {
        days += days_in_month(year, earlier);
    }
    return days + day - 1;
}

}  // namespace sanquan
