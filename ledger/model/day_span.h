// The days that an entry of the calendar covers: "2027-01-01", or "2027-10-01..2027-10-07".
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace sanquan {

// The calendar's two code lists. In genesis, an entry is the parameter LIST.SPAN with the value 1.
inline constexpr std::string_view kHolidayList = "holiday";
inline constexpr std::string_view kWorkdayList = "workday";  // weekend days that are worked
// The frequency of a series that promises an edition for each working day. ISO 8601 has no period for that.
inline constexpr std::string_view kWorkingDaysFrequency = "working-days";

inline constexpr const char* kDaySpanShape =
    "use a date such as 2027-01-01, or up to 31 days such as 2027-10-01..2027-10-07";

inline bool is_calendar_list(std::string_view list) {
    return list == kHolidayList || list == kWorkdayList;
}

// In days since 1970, both included.
struct DaySpan {
    std::uint64_t first = 0;
    std::uint64_t last = 0;
};

// YYYY-MM-DD from 1970 to 2099, where every fourth year is a leap year.
inline std::optional<std::uint64_t> parse_calendar_day(std::string_view date) {
    if (date.size() != 10 || date[4] != '-' || date[7] != '-') {
        return std::nullopt;
    }
    const auto number = [&](std::size_t from, std::size_t digits) -> std::uint64_t {
        std::uint64_t value = 0;
        for (const char digit : date.substr(from, digits)) {
            if (digit < '0' || digit > '9') {
                return 0;
            }
            value = (value * 10) + static_cast<std::uint64_t>(digit - '0');
        }
        return value;
    };
    const std::uint64_t year = number(0, 4);
    const std::uint64_t month = number(5, 2);
    const std::uint64_t day = number(8, 2);
    const auto days_in_first = [&](std::uint64_t months) {
        constexpr std::array<std::uint64_t, 13> kSums = {0,   31,  59,  90,  120, 151, 181,
                                                         212, 243, 273, 304, 334, 365};
        return kSums[months] + (months >= 2 && year % 4 == 0 ? 1U : 0U);
    };
    if (year < 1970 || year > 2099 || month < 1 || month > 12 || day < 1 ||
        day > days_in_first(month) - days_in_first(month - 1)) {
        return std::nullopt;
    }
    return ((year - 1970) * 365) + ((year - 1969) / 4) + days_in_first(month - 1) + day - 1;
}

inline std::optional<DaySpan> parse_day_span(std::string_view span) {
    const std::size_t dots = span.find("..");
    const auto first = parse_calendar_day(span.substr(0, dots));
    const auto last =
        dots == std::string_view::npos ? first : parse_calendar_day(span.substr(dots + 2));
    if (!first || !last || *last < *first || *last - *first >= 31) {
        return std::nullopt;
    }
    return DaySpan{*first, *last};
}

}  // namespace sanquan
