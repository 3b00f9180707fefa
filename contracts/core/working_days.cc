#include "contracts/core/working_days.h"

#include <algorithm>
#include <cstdint>
#include <limits>

#include "contracts/core/periods.h"
#include "ledger/model/day_span.h"

namespace sanquan::contracts {

WorkingDays::WorkingDays(const ReadView& view)
    : view_(view),
      holidays_{kHolidayList, load_rule_index(view, kHolidayList)},
      workdays_{kWorkdayList, load_rule_index(view, kWorkdayList)} {}

bool WorkingDays::covers(List& list, std::uint64_t day) {
    // These rows are never pending, so their newest version is in force.
    constexpr Height kNewest{std::numeric_limits<std::uint64_t>::max()};
    for (; list.next < list.index.keys_size(); ++list.next) {
        const DaySpan span = parse_day_span(list.index.keys(list.next)).value_or(DaySpan());
        if (span.first > day) {
            break;
        }
        if (span.last >= day && find_row(view_, kNewest, list.name, list.index.keys(list.next))) {
            list.end = std::max(list.end, span.last + 1);
        }
    }
    return day < list.end;
}

bool WorkingDays::includes(std::uint64_t day) {
    const std::uint64_t weekday = (day + 4) % 7;  // 0 is Sunday; day 0 was a Thursday
    return covers(workdays_, day) || (weekday != 0 && weekday != 6 && !covers(holidays_, day));
}

// BOUND: no holiday lies after 2099.
std::uint64_t WorkingDays::first_from(std::uint64_t day) {
    while (!includes(day)) {
        ++day;
    }
    return day;
}

TimeMs reach_working_day(const ReadView& view, const Context& context, TimeMs deadline) {
    // Records write "none" as 0, and "until an office decides" as the highest number.
    const bool is_moment = deadline.value != 0 && deadline.value < UINT64_MAX / 2;
    if (context.chain.profile == ChainProfile::kDemo || !is_moment ||
        !context.has(Change::kDeadlinesReachWorkingDays)) {
        return deadline;
    }
    // Midnight belongs to the day that it ends.
    return calendar_day_end(WorkingDays(view).first_from(calendar_day(TimeMs{deadline.value - 1})));
}

}  // namespace sanquan::contracts
