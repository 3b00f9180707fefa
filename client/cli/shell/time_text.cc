#include "client/cli/shell/time_text.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <ctime>
#include <limits>
#include <optional>
#include <utility>

#include "ledger/base/rfc3339.h"

namespace sanquan::cli {
namespace {

constexpr std::uint64_t kMsPerDay = 86'400'000;
// A day before the year 10000, so that the date has four digits in every zone.
constexpr std::uint64_t kCalendarEndMs = 253'402'300'800'000 - kMsPerDay;
constexpr std::size_t kDateLength = 10;
constexpr std::size_t kMinutesLength = 16;
constexpr std::size_t kSecondsLength = 19;

struct TimeUnit {
    std::string_view typed;
    std::string_view english;
    std::string_view chinese;
    std::uint64_t length_ms;
};

constexpr auto kTimeUnits = std::to_array<TimeUnit>({{"d", "d", "天", kMsPerDay},
                                                     {"h", "h", "小时", 3'600'000},
                                                     {"m", "min", "分钟", 60'000},
                                                     {"s", "s", "秒", 1'000},
                                                     {"ms", "ms", "毫秒", 1}});

// Each day's distance from yesterday.
constexpr auto kDayNames = std::to_array<std::pair<std::string_view, unsigned>>(
    {{"yesterday", 0}, {"昨天", 0}, {"today", 1}, {"今天", 1}, {"tomorrow", 2}, {"明天", 2}});

std::optional<TimeMs> calendar_time(std::string text, Zone zone, DayEdge edge) {
    if (text.size() == kDateLength) {
        text += edge == DayEdge::kStart ? "T00:00:00" : "T23:59:59.999";
    } else if (text.size() == kMinutesLength) {
        text += ":00";
    } else if (text.size() > kSecondsLength && text[kSecondsLength] == ' ') {
        text.erase(kSecondsLength, 1);  // as time_text writes it
    }
    auto seconds = parse_rfc3339(text);
    if (!seconds) {
        seconds = parse_rfc3339(text.append(zone_text(zone)));
    }
    if (!seconds || *seconds < 0) {
        return std::nullopt;
    }
    TimeMs time{static_cast<std::uint64_t>(*seconds) * 1'000};
    std::uint64_t weight = text[kSecondsLength] == '.' ? 100 : 0;
    for (std::size_t i = kSecondsLength + 1; weight > 0 && text[i] >= '0' && text[i] <= '9'; ++i) {
        time.value += weight * static_cast<std::uint64_t>(text[i] - '0');
        weight /= 10;
    }
    return time;
}

std::optional<TimeMs> relative_time(std::string_view text, TimeMs now) {
    const auto distance = parse_duration_ms(text.substr(1));
    const bool ahead = text.front() == '+';
    if (!distance ||
        *distance > (ahead ? std::numeric_limits<std::uint64_t>::max() - now.value : now.value)) {
        return std::nullopt;
    }
    return TimeMs{ahead ? now.value + *distance : now.value - *distance};
}

}  // namespace

Result<Zone> parse_zone(std::string_view text) {
    if (text == "local") {
        const std::time_t now = std::time(nullptr);
        std::tm parts{};
        ::localtime_r(&now, &parts);
        return Zone{static_cast<int>(parts.tm_gmtoff / 60)};
    }
    const auto midnight =
        parse_rfc3339(std::string("1970-01-01T00:00:00").append(text == "UTC" ? "Z" : text));
    if (!midnight || text.starts_with('.')) {
        return fail(Code::kBadRequest,
                    std::string(text) + " is not a zone; write +08:00, UTC or local");
    }
    return Zone{static_cast<int>(-*midnight / 60)};
}

std::string zone_text(Zone zone) {
    return std::string(zone.minutes_east < 0 ? "-" : "+")
        .append(format_rfc3339(std::abs(zone.minutes_east) * 60), kDateLength + 1, 5);
}

std::string clock_text(TimeMs time, Zone zone) {
    if (time.value >= kCalendarEndMs) {
        return ">9999-12-30";
    }
    std::string text =
        format_rfc3339(static_cast<std::int64_t>(time.value / 1'000) + zone.minutes_east * 60);
    text[kDateLength] = ' ';
    text.pop_back();
    return text;
}

std::string date_text(TimeMs time, Zone zone) {
    const std::string text = clock_text(time, zone);
    return text.substr(0, text.find(' '));
}

std::string time_text(TimeMs time, Zone zone) {
    return clock_text(time, zone) + ' ' + zone_text(zone);
}

std::optional<std::string> local_time_text(std::string_view rfc3339, Zone zone) {
    const auto seconds = parse_rfc3339(rfc3339);
    if (!seconds || *seconds < 0) {
        return std::nullopt;
    }
    return time_text({static_cast<std::uint64_t>(*seconds) * 1'000}, zone);
}

std::string rfc3339_text(TimeMs time, Zone zone) {
    std::string text = clock_text(time, zone);
    std::ranges::replace(text, ' ', 'T');
    return text.append(".")
        .append(std::to_string(1'000 + time.value % 1'000), 1)
        .append(zone_text(zone));
}

std::string duration_text(std::uint64_t duration_ms, bool chinese) {
    std::string text;
    for (const TimeUnit& unit : kTimeUnits) {
        if (duration_ms >= unit.length_ms) {
            text.append(text.empty() ? "" : " ")
                .append(std::to_string(duration_ms / unit.length_ms));
            text.append(" ").append(chinese ? unit.chinese : unit.english);
            duration_ms %= unit.length_ms;
        }
    }
    return text.empty() ? "0" : text;
}

std::optional<std::uint64_t> parse_duration_ms(std::string_view text) {
    std::uint64_t count = 0;
    const char* end = text.end();
    const auto [stop, error] = std::from_chars(text.begin(), end, count);
    const auto* unit = std::ranges::find(kTimeUnits, std::string_view(stop, end), &TimeUnit::typed);
    if (error != std::errc() || unit == kTimeUnits.end() ||
        count > std::numeric_limits<std::uint64_t>::max() / unit->length_ms) {
        return std::nullopt;
    }
    return count * unit->length_ms;
}

Result<TimeMs> parse_time(std::string_view text, Zone zone, DayEdge edge,
                          const std::function<TimeMs()>& now) {
    TimeMs number;
    const char* end = text.end();
    if (const auto read = std::from_chars(text.begin(), end, number.value);
        read.ec == std::errc() && read.ptr == end) {
        return number;
    }
    std::string written(text);
    for (const auto& [name, days] : kDayNames) {
        if (text == name) {
            written = date_text({now().value + days * kMsPerDay - kMsPerDay}, zone);
        }
    }
    const auto time = text.starts_with('+') || text.starts_with('-')
                          ? relative_time(text, now())
                          : calendar_time(written, zone, edge);
    if (!time) {
        return fail(Code::kBadRequest, "'" + written +
                                           "' is not a time; write 2027-01-31, '2027-01-31 18:00', "
                                           "2027-01-31T10:00:00Z, +12h or +30d");
    }
    return *time;
}

}  // namespace sanquan::cli
