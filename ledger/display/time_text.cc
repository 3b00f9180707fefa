#include "ledger/display/time_text.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <limits>
#include <optional>
#include <utility>

#include "ledger/base/number.h"
#include "ledger/base/rfc3339.h"

namespace sanquan {
namespace {

constexpr std::uint64_t kMsPerDay = 86'400'000;
constexpr std::uint64_t kYear10000Ms = 253'402'300'800'000;
// A day earlier, so that the date has four digits in every zone.
constexpr std::uint64_t kCalendarEndMs = kYear10000Ms - kMsPerDay;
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
    auto time = parse_rfc3339_ms(text);
    if (!time) {
        time = parse_rfc3339_ms(text.append(zone_text(zone)));
    }
    if (!time || *time < 0) {
        return std::nullopt;
    }
    return TimeMs{static_cast<std::uint64_t>(*time)};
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

void append_units(std::string& text, std::uint64_t count, const TimeUnit& unit, bool chinese) {
    text.append(text.empty() ? "" : " ").append(std::to_string(count));
    text.append(" ").append(chinese ? unit.chinese : unit.english);
}

}  // namespace

std::optional<Zone> parse_zone_offset(std::string_view text) {
    const auto midnight = parse_rfc3339(std::string("1970-01-01T00:00:00").append(text));
    if (!midnight || text.starts_with('.')) {
        return std::nullopt;
    }
    return Zone{static_cast<int>(-*midnight / 60)};
}

std::string zone_text(Zone zone) {
    return std::string(zone.minutes_east < 0 ? "-" : "+")
        .append(format_rfc3339(std::abs(zone.minutes_east) * 60), kDateLength + 1, 5);
}

std::string clock_text(TimeMs time, Zone zone) {
    return time.value >= kCalendarEndMs ? ">9999-12-30" : clamped_clock_text(time, zone);
}

std::string clamped_clock_text(TimeMs time, Zone zone) {
    const auto seconds = static_cast<std::int64_t>(std::min(time.value, kCalendarEndMs) / 1'000);
    std::string text = format_rfc3339(seconds + zone.minutes_east * 60);
    text[kDateLength] = ' ';
    text.pop_back();
    return text;
}

std::string date_text(TimeMs time, Zone zone) {
    return rfc3339_text(time, zone).substr(0, kDateLength);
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
    const std::int64_t shift_ms = std::int64_t{zone.minutes_east} * 60'000;
    const auto last = static_cast<std::uint64_t>(std::int64_t{kYear10000Ms} - 1 - shift_ms);
    const auto instant = static_cast<std::int64_t>(std::min(time.value, last));
    std::string text = format_rfc3339(instant / 1'000 + shift_ms / 1'000);
    text.back() = '.';
    return text.append(std::to_string(1'000 + instant % 1'000), 1).append(zone_text(zone));
}

std::optional<std::int64_t> parse_rfc3339_ms(std::string_view text) {
    const auto seconds = parse_rfc3339(text);
    if (!seconds) {
        return std::nullopt;
    }
    // A valid time ends in its zone, so the digits stop before the text does.
    std::int64_t time = *seconds * 1'000;
    std::int64_t weight = text[kSecondsLength] == '.' ? 100 : 0;
    for (std::size_t i = kSecondsLength + 1; weight > 0 && text[i] >= '0' && text[i] <= '9'; ++i) {
        time += weight * (text[i] - '0');
        weight /= 10;
    }
    return time;
}

std::string duration_text(std::uint64_t duration_ms, bool chinese) {
    std::string text;
    for (const TimeUnit& unit : kTimeUnits) {
        if (duration_ms >= unit.length_ms) {
            append_units(text, duration_ms / unit.length_ms, unit, chinese);
            duration_ms %= unit.length_ms;
        }
    }
    return text.empty() ? "0" : text;
}

std::string rough_duration_text(std::uint64_t duration_ms, bool chinese) {
    std::string text;
    int shown = 0;
    for (const TimeUnit& unit : kTimeUnits) {
        const bool is_due = shown > 0 || duration_ms >= unit.length_ms || unit.typed == "s";
        if (is_due && shown < 2 && unit.typed != "ms") {
            append_units(text, duration_ms / unit.length_ms, unit, chinese);
            duration_ms %= unit.length_ms;
            ++shown;
        }
    }
    return text;
}

std::optional<std::uint64_t> parse_duration_ms(std::string_view text) {
    const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
    const auto count = parse_whole<std::uint64_t>(digits);
    // Years differ in length, so they may be typed, but are shown as days.
    static constexpr TimeUnit kTypedYear{"y", "", "", 365 * kMsPerDay};
    const std::string_view typed = text.substr(digits.size());
    const auto* listed = std::ranges::find(kTimeUnits, typed, &TimeUnit::typed);
    const TimeUnit* unit = listed == kTimeUnits.end() ? &kTypedYear : listed;
    if (!count || unit->typed != typed ||
        *count > std::numeric_limits<std::uint64_t>::max() / unit->length_ms) {
        return std::nullopt;
    }
    return *count * unit->length_ms;
}

Result<TimeMs> parse_time(std::string_view text, Zone zone, DayEdge edge,
                          const std::function<TimeMs()>& now) {
    if (const auto number = parse_whole<std::uint64_t>(text)) {
        return TimeMs{*number};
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

}  // namespace sanquan
