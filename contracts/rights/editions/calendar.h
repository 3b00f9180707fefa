// The calendar of a series: which periods it promises, and which edition fills each. Pure.
//
//  1. Periods are numbered, and follow the clock in China: hours, days, weeks from Monday, months or years.
//  2. An edition belongs to the period of its date, and a correction to that of its original.
//  3. A period is filled once, however many files it has. One that says "no data" is not late, and is not filled.
//
// This file reads the records, and contracts/assets/period_log.h writes them. They begin with rules version 5.
//
// Example: in a daily series, Friday's period runs from 00:00 to 24:00 in China. It is missed if it
// has no edition by the end of Saturday. If the series promises only working days, the seller has
// until the end of Monday in an ordinary week.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/edition.pb.h"

namespace sanquan::contracts {

inline constexpr std::uint64_t kPeriodsPerPage = 64;

// The calendar that the offices last approved. An order keeps a copy, which stays usable when the frequency changes.
wire::Calendar calendar_of(const ReadView& view, const Context& context, std::string_view code);

// The calendar for a promised time between editions. A fraction of a week or month becomes a whole one, and on a
// production chain a period lasts at least an hour.
wire::Calendar make_calendar(ChainProfile profile, std::uint64_t period_ms, bool working_days);

// False for an irregular series. Every function below that takes a calendar needs one that has periods.
inline bool has_periods(const wire::Calendar& calendar) {
    return calendar.length_ms() != 0 || calendar.months() != 0;
}

std::uint64_t period_at(const wire::Calendar& calendar, TimeMs moment);
// A period ends where the next begins.
TimeMs period_begin(const wire::Calendar& calendar, std::uint64_t period);

// Data about a period may follow it, so a period is missed only when the next promised one has ended too.
TimeMs period_due(const ReadView& view, const wire::Calendar& calendar, std::uint64_t period);

// How many periods in [first, end) are promised: all of them, or the working days.
std::uint64_t promised_periods(const ReadView& view, const wire::Calendar& calendar,
                               std::uint64_t first, std::uint64_t end);

// The moment within the date that is nearest to `recorded`, so that today's date means now. So does an empty date.
TimeMs dated_moment(std::string_view date, TimeMs recorded);
// The same for an edition of any rules version. A correction has its original's.
TimeMs edition_moment(const ReadView& view, const wire::EditionRecord& edition);

// The newest edition is the one with the latest rank. That is its moment, but never later than its recording, because
// a mistyped year would otherwise stay the newest for ever. A registered file without a date comes before all others.
TimeMs edition_rank(const ReadView& view, const wire::EditionRecord& edition);

// The promised periods in [first, end) that have an edition which is out and not stopped, ascending.
// It reads one record for each kPeriodsPerPage periods up to the series' last entry, so the caller bounds the range.
std::vector<wire::PeriodEntry> filled_periods(const ReadView& view, std::string_view code,
                                              const wire::Calendar& calendar, std::uint64_t first,
                                              std::uint64_t end);

// The same for every period that has an entry.
std::vector<wire::PeriodEntry> period_entries(const ReadView& view, std::string_view code,
                                              const wire::Calendar& calendar, std::uint64_t first,
                                              std::uint64_t end);
Bytes period_page_key(std::string_view code, const wire::Calendar& calendar, std::uint64_t period);

// The editions, in any state, of the period that holds this moment. The one that fills it comes first.
std::vector<wire::EditionRecord> editions_of_period(const ReadView& view, const Context& context,
                                                    std::string_view code, TimeMs moment);

// False if make_calendar lengthened the promised time, so that several editions share a period.
bool has_one_edition_per_period(const wire::Calendar& calendar, std::uint64_t period_ms);

// As in editions.h, but for a series of working days the time runs only on those.
TimeMs next_edition_due(const ReadView& view, std::string_view code,
                        const wire::SeriesRecord& series);

}  // namespace sanquan::contracts
