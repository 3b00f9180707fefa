#include "contracts/core/periods.h"

#include "contracts/core/working_days.h"

namespace sanquan::contracts {
namespace {

constexpr std::uint64_t kDayMs = 86'400'000;
constexpr std::uint64_t kChinaOffsetMs = 28'800'000;

}  // namespace

std::uint64_t calendar_day(TimeMs time) { return (time.value + kChinaOffsetMs) / kDayMs; }

TimeMs calendar_day_end(std::uint64_t day) { return TimeMs{(day + 1) * kDayMs - kChinaOffsetMs}; }

TimeMs add_periods(const ReadView& view, ChainProfile profile, TimeMs from, std::uint64_t count) {
    if (profile == ChainProfile::kDemo) {
        return TimeMs{from.value + count * 1'000};
    }
    std::uint64_t day = calendar_day(from);
    WorkingDays days(view);
    for (std::uint64_t left = count; left > 0; --left) {
        day = days.first_from(day + 1);
    }
    return calendar_day_end(day);
}

}  // namespace sanquan::contracts
