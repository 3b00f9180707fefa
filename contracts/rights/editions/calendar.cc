#include "contracts/rights/editions/calendar.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/working_days.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/base/calendar.h"
#include "ledger/base/number.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::uint64_t kCalendarHourMs = 3'600'000;
constexpr std::uint64_t kCalendarDayMs = 24 * kCalendarHourMs;
constexpr std::uint64_t kCalendarWeekMs = 7 * kCalendarDayMs;
// A frequency counts a month and a year as their longest.
constexpr std::uint64_t kCalendarMonthMs = 31 * kCalendarDayMs;
constexpr std::uint64_t kCalendarYearMs = 366 * kCalendarDayMs;

// How long before 1970 period 0 begins: at midnight in China, and on the Monday before for weeks.
std::uint64_t calendar_lead_ms(const wire::Calendar& calendar) {
    return (8 * kCalendarHourMs) +
           (calendar.length_ms() % kCalendarWeekMs == 0 ? 3 * kCalendarDayMs : 0);
}

// Months count from January 1970.
std::uint64_t first_day_of_month(std::uint64_t month) {
    const auto number = static_cast<std::int64_t>(month);
    return static_cast<std::uint64_t>(days_since_epoch(1970 + (number / 12), (number % 12) + 1, 1));
}

std::int64_t date_digits(std::string_view text, std::size_t at, std::size_t count = 2) {
    return parse_whole<std::uint32_t>(text.substr(std::min(at, text.size()), count)).value_or(0);
}

// A time without a zone is China's.
std::int64_t date_zone_seconds(std::string_view date) {
    const std::size_t at = date.find_first_of("Z+-", 10);
    if (at == std::string_view::npos) {
        return 28'800;
    }
    const std::string_view zone = date.substr(at);
    const std::int64_t minutes =
        (date_digits(zone, 1) * 60) + (zone.size() > 3 ? date_digits(zone, zone.size() - 2) : 0);
    return minutes * (zone.front() == '-' ? -60 : 60);
}

}  // namespace

wire::Calendar make_calendar(ChainProfile profile, std::uint64_t period_ms, bool working_days) {
    wire::Calendar calendar;
    if (period_ms == 0) {
        return calendar;
    }
    const bool is_fraction = period_ms > kCalendarDayMs && period_ms % kCalendarDayMs != 0;
    if (period_ms % kCalendarYearMs == 0) {
        calendar.set_months(static_cast<std::uint32_t>(period_ms / kCalendarYearMs * 12));
    } else if (period_ms % kCalendarMonthMs == 0 || (is_fraction && period_ms > kCalendarWeekMs)) {
        calendar.set_months(static_cast<std::uint32_t>(((period_ms - 1) / kCalendarMonthMs) + 1));
    } else {
        // BOUND: this keeps the records that a year's account reads few.
        const std::uint64_t least = profile == ChainProfile::kDemo ? 1'000 : kCalendarHourMs;
        calendar.set_length_ms(is_fraction ? kCalendarWeekMs : std::max(period_ms, least));
    }
    calendar.set_working_days(working_days);
    return calendar;
}

wire::Calendar calendar_of(const ReadView& view, const Context& context, std::string_view code) {
    return make_calendar(context.chain.profile, series_of(view, code)->period_ms(),
                         or_blank(peek<tables::Calendar>(view, code))->working_days());
}

std::uint64_t period_at(const wire::Calendar& calendar, TimeMs moment) {
    if (calendar.months() == 0) {
        return (moment.value + calendar_lead_ms(calendar)) / calendar.length_ms();
    }
    const std::uint64_t day = calendar_day(moment);
    // 4,800 months have 146,097 days, so this is at most two months too late.
    std::uint64_t month = (day * 4'800 / 146'097) + 1;
    while (first_day_of_month(month) > day) {
        --month;
    }
    return month / calendar.months();
}

TimeMs period_begin(const wire::Calendar& calendar, std::uint64_t period) {
    if (calendar.months() == 0) {
        const std::uint64_t lead = calendar_lead_ms(calendar);
        return TimeMs{std::max(period * calendar.length_ms(), lead) - lead};
    }
    return period == 0 ? TimeMs{0}
                       : calendar_day_end(first_day_of_month(period * calendar.months()) - 1);
}

TimeMs period_due(const ReadView& view, const wire::Calendar& calendar, std::uint64_t period) {
    const std::uint64_t next =
        calendar.working_days() ? WorkingDays(view).first_from(period + 1) : period + 1;
    return period_begin(calendar, next + 1);
}

std::uint64_t promised_periods(const ReadView& view, const wire::Calendar& calendar,
                               std::uint64_t first, std::uint64_t end) {
    if (!calendar.working_days()) {
        return end - std::min(first, end);
    }
    WorkingDays days(view);
    std::uint64_t count = 0;
    for (std::uint64_t day = first; day < end; ++day) {
        count += days.includes(day) ? 1U : 0U;
    }
    return count;
}

TimeMs dated_moment(std::string_view date, TimeMs recorded) {
    if (date.empty()) {
        return recorded;
    }
    constexpr std::int64_t kDaySeconds = 86'400;
    const std::int64_t year = std::max<std::int64_t>(date_digits(date, 0, 4), 1);
    const std::int64_t month = std::max<std::int64_t>(date_digits(date, 5), 1);
    const std::int64_t day =
        days_since_epoch(year, month, std::max<std::int64_t>(date_digits(date, 8), 1));
    const bool has_seconds = date.size() > 16 && date[16] == ':';
    const std::int64_t begins = (day * kDaySeconds) + (date_digits(date, 11) * 3'600) +
                                (date_digits(date, 14) * 60) +
                                (has_seconds ? date_digits(date, 17) : 0) - date_zone_seconds(date);
    std::int64_t seconds = has_seconds ? 1 : 60;
    if (date.size() == 4) {
        seconds = (days_since_epoch(year + 1, 1, 1) - day) * kDaySeconds;
    } else if (date.size() <= 10) {
        seconds = (date.size() == 7 ? days_in_month(year, month) : 1) * kDaySeconds;
    }
    const std::int64_t nearest = std::clamp(static_cast<std::int64_t>(recorded.value),
                                            begins * 1'000, ((begins + seconds) * 1'000) - 1);
    return TimeMs{static_cast<std::uint64_t>(std::max<std::int64_t>(nearest, 0))};
}

TimeMs edition_moment(const ReadView& view, const wire::EditionRecord& edition) {
    const wire::EditionRecord original = original_of(view, edition);
    return dated_moment(original.date(), TimeMs{original.recorded_ms()});
}

TimeMs edition_rank(const ReadView& view, const wire::EditionRecord& edition) {
    const wire::EditionRecord original = original_of(view, edition);
    const TimeMs recorded{original.recorded_ms()};
    return original.number() == 1 && original.date().empty()
               ? TimeMs{0}
               : std::min(dated_moment(original.date(), recorded), recorded);
}

Bytes period_page_key(std::string_view code, const wire::Calendar& calendar, std::uint64_t period) {
    const std::string name = calendar.months() == 0 ? std::to_string(calendar.length_ms())
                                                    : std::to_string(calendar.months()) + 'M';
    return keys::periods(code, name, period / kPeriodsPerPage);
}

std::vector<wire::PeriodEntry> period_entries(const ReadView& view, std::string_view code,
                                              const wire::Calendar& calendar, std::uint64_t first,
                                              std::uint64_t end) {
    const TimeMs reaches{or_blank(peek<tables::Calendar>(view, code))->reaches_ms()};
    end = std::min(end, period_at(calendar, reaches) + 1);
    std::vector<wire::PeriodEntry> entries;
    for (std::uint64_t at = first; at < end; at += kPeriodsPerPage - (at % kPeriodsPerPage)) {
        const auto page =
            or_blank(peek<wire::PeriodsRecord>(view, period_page_key(code, calendar, at)));
        for (const wire::PeriodEntry& entry : page->entries()) {
            if (first <= entry.period() && entry.period() < end) {
                entries.push_back(entry);
            }
        }
    }
    return entries;
}

std::vector<wire::PeriodEntry> filled_periods(const ReadView& view, std::string_view code,
                                              const wire::Calendar& calendar, std::uint64_t first,
                                              std::uint64_t end) {
    auto entries = period_entries(view, code, calendar, first, end);
    std::erase_if(entries, [](const auto& entry) { return entry.edition() == 0; });
    if (calendar.working_days()) {
        WorkingDays days(view);
        std::erase_if(entries, [&](const auto& entry) { return !days.includes(entry.period()); });
    }
    return entries;
}

std::vector<wire::EditionRecord> editions_of_period(const ReadView& view, const Context& context,
                                                    std::string_view code, TimeMs moment) {
    const wire::Calendar calendar = calendar_of(view, context, code);
    std::vector<wire::EditionRecord> editions;
    if (!has_periods(calendar)) {
        return editions;
    }
    const std::uint64_t period = period_at(calendar, moment);
    for (const auto& entry : period_entries(view, code, calendar, period, period + 1)) {
        if (entry.edition() != 0) {
            editions.push_back(*find_edition(view, code, entry.edition()));
        }
        for (const std::uint32_t number : entry.others()) {
            editions.push_back(*find_edition(view, code, number));
        }
    }
    return editions;
}

bool has_one_edition_per_period(const wire::Calendar& calendar, std::uint64_t period_ms) {
    return calendar.months() == 0 ? calendar.length_ms() == period_ms
                                  : period_ms % kCalendarDayMs == 0;
}

TimeMs next_edition_due(const ReadView& view, std::string_view code,
                        const wire::SeriesRecord& series) {
    const TimeMs due = next_edition_due(series);
    if (due.value == 0 || !or_blank(peek<tables::Calendar>(view, code))->working_days()) {
        return due;
    }
    WorkingDays days(view);
    std::uint64_t left = due.value - series.last_ms();
    for (std::uint64_t day = calendar_day(TimeMs{series.last_ms()});; ++day) {
        day = days.first_from(day);
        const std::uint64_t ends = calendar_day_end(day).value;
        const std::uint64_t from = std::max(series.last_ms(), ends - kCalendarDayMs);
        if (left <= ends - from) {
            return TimeMs{from + left};
        }
        left -= ends - from;
    }
}

}  // namespace sanquan::contracts
