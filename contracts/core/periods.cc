#include "contracts/core/periods.h"

#include <algorithm>
#include <limits>

#include "contracts/core/rows.h"
#include "ledger/model/day_span.h"

namespace sanquan::contracts {
namespace {

constexpr std::uint64_t kDayMs = 86'400'000;
constexpr std::uint64_t kChinaOffsetMs = 28'800'000;

// Walks one list of the calendar once, so days must be asked for in ascending order.
class ListedDays {
  public:
    ListedDays(const ReadView& view, std::string_view list)
        : view_(view), list_(list), index_(load_rule_index(view, list)) {}

    bool covers(std::uint64_t day) {
        // These rows are never pending, so their newest version is in force.
        constexpr Height kNewest{std::numeric_limits<std::uint64_t>::max()};
        for (; next_ < index_.keys_size(); ++next_) {
            const DaySpan span = parse_day_span(index_.keys(next_)).value_or(DaySpan());
            if (span.first > day) {
                break;
            }
            if (span.last >= day && find_row(view_, kNewest, list_, index_.keys(next_))) {
                end_ = std::max(end_, span.last + 1);
            }
        }
        return day < end_;
    }

  private:
    const ReadView& view_;
    std::string_view list_;
    wire::RuleIndexRecord index_;
    int next_ = 0;
    std::uint64_t end_ = 0;
};

}  // namespace

std::uint64_t calendar_day(TimeMs time) { return (time.value + kChinaOffsetMs) / kDayMs; }

TimeMs calendar_day_end(std::uint64_t day) { return TimeMs{(day + 1) * kDayMs - kChinaOffsetMs}; }

TimeMs add_periods(const ReadView& view, ChainProfile profile, TimeMs from, std::uint64_t count) {
    if (profile == ChainProfile::kDemo) {
        return TimeMs{from.value + count * 1'000};
    }
    std::uint64_t day = calendar_day(from);
    ListedDays holidays(view, kHolidayList);
    ListedDays workdays(view, kWorkdayList);
    for (std::uint64_t left = count; left > 0;) {
        ++day;
        const std::uint64_t weekday = (day + 4) % 7;  // 0 is Sunday; day 0 was a Thursday
        if (workdays.covers(day) || (weekday != 0 && weekday != 6 && !holidays.covers(day))) {
            --left;
        }
    }
    return calendar_day_end(day);
}

}  // namespace sanquan::contracts
