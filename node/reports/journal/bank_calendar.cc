#include "node/reports/journal/bank_calendar.h"

#include <algorithm>
#include <optional>

#include "contracts/core/periods.h"
#include "contracts/core/versions.h"
#include "contracts/core/working_days.h"

namespace sanquan::journal {

// Offices have closed earlier alerts by their ids, so those alerts must be raised as before.
BankCalendar::BankCalendar(const ReadView& state, Height height)
    : state_(contracts::has(contracts::rules_at(state, height),
                            contracts::Change::kDeadlinesReachWorkingDays)
                 ? &state
                 : nullptr) {}

std::uint64_t BankCalendar::first_from(std::uint64_t day) const {
    return state_ == nullptr ? day : contracts::WorkingDays(*state_).first_from(day);
}

std::vector<std::uint64_t> BankCalendar::between(std::uint64_t first, std::uint64_t last) const {
    std::optional<contracts::WorkingDays> working;
    if (state_ != nullptr && first <= last) {
        working.emplace(*state_);
    }
    std::vector<std::uint64_t> days;
    for (std::uint64_t day = first; day <= last; ++day) {
        if (!working || working->includes(day)) {
            days.push_back(day);
        }
    }
    return days;
}

TimeMs BankCalendar::signature_due(std::uint64_t day) const {
    return contracts::calendar_day_end(first_from(first_from(day) + 1));
}

std::vector<std::uint64_t> BankCalendar::overdue(std::uint64_t first, TimeMs now) const {
    auto days = between(first, std::max<std::uint64_t>(contracts::calendar_day(now), 1) - 1);
    if (!days.empty()) {
        days.pop_back();
    }
    return days;
}

}  // namespace sanquan::journal
