#include "tests/referee/judge/frequency.h"

#include <algorithm>
#include <chrono>

#include "ledger/base/calendar.h"
#include "ledger/base/rfc3339.h"

namespace sanquan::referee {
namespace {

constexpr Ms kBeijing = 8 * kOneHour;
constexpr Ms kMondayToEpoch = 3 * kOneDay;

}  // namespace

std::int64_t Frequency::period_at(Ms moment) const {
    const Ms local = moment + kBeijing;
    if (months == 0) {
        return (local + (length % kOneWeek == 0 ? kMondayToEpoch : 0)) / length;
    }
    const std::chrono::year_month_day day{
        std::chrono::sys_days(std::chrono::days(local / kOneDay))};
    return (int{day.year()} * 12 + std::int64_t{unsigned{day.month()}} - 1) / months;
}

Ms Frequency::begin_of(std::int64_t period) const {
    if (months == 0) {
        return period * length - (length % kOneWeek == 0 ? kMondayToEpoch : 0) - kBeijing;
    }
    const auto month = static_cast<int>(period * months);
    return days_since_epoch(month / 12, month % 12 + 1, 1) * kOneDay - kBeijing;
}

bool Frequency::promises(Ms moment) const {
    if (!skips_days_off) {
        return true;
    }
    const Ms day = begin_of(period_at(moment));
    return holidays.workdays.contains(day) ||
           (!holidays.days_off.contains(day) &&
            (day + kBeijing + kMondayToEpoch) % kOneWeek < 5 * kOneDay);
}

Ms Frequency::promised_in(Ms from, Ms until) const {
    Ms promised = 0;
    while (from < until) {
        const Ms next = skips_days_off ? std::min(until, begin_of(period_at(from) + 1)) : until;
        promised += promises(from) ? next - from : 0;
        from = next;
    }
    return promised;
}

Ms Frequency::due_of(Ms moment) const {
    std::int64_t next = period_at(moment) + 1;
    while (!promises(begin_of(next))) {
        ++next;
    }
    return begin_of(next + 1);
}

double Frequency::fewest_in(Ms term) const {
    const Ms days_off = term / kOneWeek * 2 * kOneDay + std::min(term % kOneWeek, 2 * kOneDay);
    return static_cast<double>(term - (skips_days_off ? days_off : 0)) /
           static_cast<double>(length + 3 * kOneDay * months);
}

double Frequency::most_in(Ms term) const {
    return static_cast<double>(term) / static_cast<double>(length);
}

Frequency read_frequency(const std::string& periodicity) {
    if (periodicity == "working-days") {
        return {.length = kOneDay, .skips_days_off = true};
    }
    if (!periodicity.starts_with("R/P")) {
        return {};
    }
    const bool is_time = periodicity[3] == 'T';
    const int count = std::stoi(periodicity.substr(is_time ? 4 : 3));
    const char unit = periodicity.back();
    if (is_time) {
        return {count * (unit == 'H' ? kOneHour : unit == 'M' ? 60 * kOneSecond : kOneSecond)};
    }
    if (unit == 'D' || unit == 'W') {
        return {count * (unit == 'D' ? kOneDay : kOneWeek)};
    }
    const int months = unit == 'Y' ? 12 * count : count;
    return {28 * kOneDay * months, months};
}

Ms read_date(const std::string& date, Ms recorded) {
    if (date.empty()) {
        return recorded;
    }
    if (const auto seconds = parse_rfc3339(date)) {
        return *seconds * kOneSecond;
    }
    const auto part = [&](std::size_t at, int otherwise) {
        return date.size() > at ? std::stoi(date.substr(at)) : otherwise;
    };
    const int year = part(0, 0);
    const Ms first = days_since_epoch(year, part(5, 1), part(8, 1));
    const Ms last = days_since_epoch(year, part(5, 12), part(8, days_in_month(year, part(5, 12))));
    return std::clamp(recorded, first * kOneDay - kBeijing, (last + 1) * kOneDay - kBeijing - 1);
}

}  // namespace sanquan::referee
