// Records which edition of a series belongs to which period, such as a day or a month. The rules
// are in contracts/rights/editions/calendar.h. Pure.
//
// Example: a daily series publishes editions 7 and 8, both dated 3 March. Edition 7 came first, so
// it fills that day, and the receipt of edition 8 says `same_period_as` 7. If an office stops
// edition 7, edition 8 fills the day instead. 4 March stays empty in either case.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/edition.pb.h"

namespace sanquan::contracts {

// One series' calendar while an operation changes it. The caller stores `series`, which an EditionLog does.
class PeriodLog {
  public:
    PeriodLog(Overlay& overlay, const Context& context, std::string code,
              wire::SeriesRecord& series);

    // Updates the calendar for an edition that was just stored, whatever its status.
    void enter(const wire::EditionRecord& edition);
    // Sets the promised time between editions, once the offices have approved it.
    void promise(std::uint64_t period_ms, bool working_days);
    // Records that there is no data for the period of `moment`. The series must have periods.
    void say_no_data(TimeMs moment);

    // Whether data of this rank is newer than all before it. Only such data keeps the promise of a frequency.
    [[nodiscard]] bool advances(TimeMs rank, TimeMs recorded) const;

  private:
    [[nodiscard]] wire::Calendar present() const;
    void enter_newest();
    void place_by_date(const wire::EditionRecord& edition);

    Overlay& overlay_;
    const Context& context_;
    std::string code_;
    wire::SeriesRecord& series_;
    wire::CalendarRecord record_;
};

// An earlier file that buyers have or will get for the same period as this original; 0 if there is none, or if the
// frequency promises several in a period.
std::uint32_t doubled_edition(const ReadView& view, const Context& context,
                              const wire::EditionRecord& edition);

// What the receipt remarks on a new edition: `same_period_as` and `older_than`.
std::vector<Fact> calendar_facts(const ReadView& view, const Context& context,
                                 const wire::EditionRecord& edition);

// Whether the period of this moment can say "no data": kNoSuchPeriod, kPeriodFilled.
Verdict require_empty_period(const ReadView& view, const Context& context, const std::string& code,
                             TimeMs moment);

}  // namespace sanquan::contracts
