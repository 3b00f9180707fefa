// Says which days are working days in China, and extends deadlines to them. Working days are Monday
// to Friday, except the dates in the code list `holiday`, plus those in the list `workday`. Pure.
//
// Example: a deadline at 10:00 on Friday 5 March moves to 24:00 on that day. One at 10:00 on
// Saturday moves to 24:00 on Monday 8 March, or on Tuesday if that Monday is a holiday.
#pragma once

#include <cstdint>
#include <string_view>

#include "contracts/core/contract.h"
#include "contracts/core/rows.h"

namespace sanquan::contracts {

// Walks both lists once, so days must be asked for in ascending order. They count from 1970, as calendar_day does.
class WorkingDays {
  public:
    explicit WorkingDays(const ReadView& view);

    bool includes(std::uint64_t day);
    // The day itself, if it is a working day.
    std::uint64_t first_from(std::uint64_t day);

  private:
    struct List {
        std::string_view name;
        wire::RuleIndexRecord index;
        int next = 0;
        std::uint64_t end = 0;
    };
    bool covers(List& list, std::uint64_t day);

    const ReadView& view_;
    List holidays_;
    List workdays_;
};

// A deadline that a person must meet lasts until the end of its day, or of the next working day if its day is not one.
// It stays as it is on a demo chain, whose periods are seconds, and before rules version 5. A second call changes nothing.
TimeMs reach_working_day(const ReadView& view, const Context& context, TimeMs deadline);

}  // namespace sanquan::contracts
