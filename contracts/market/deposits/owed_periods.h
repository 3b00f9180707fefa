// Finds out which periods of a subscription earn their price, and when. A period needs an edition
// that the order includes (delivery/dated_plan.h) and whose inspection week can end (weeks.h).
// account.h turns the result into money. The order must be settled, and follows_dates must hold for
// it. Pure.
//
// Example: in a daily series, the edition for day 1 appears that day and earns on day 8. The one
// for day 2 waits for an office until day 5, and earns on day 12. Day 3 gets only an empty file,
// and earns nothing.
#pragma once

#include <cstdint>
#include <map>

#include "contracts/core/contract.h"
#include "contracts/market/deposits/weeks.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Of a period's editions, the one whose week ends first counts.
struct OwedPeriod {
    std::uint64_t appeared_ms = kUntilDecided;
    Week week = {};

    [[nodiscard]] bool earns() const { return week.ends_ms != kUntilDecided; }
    [[nodiscard]] bool awaits_office() const { return week.awaited_ms == kUntilDecided; }
};

// Returns the owed periods that have an edition, by number. The period of the edition that was
// delivered with the order is included even if it is not owed. The order must have a calendar.
std::map<std::uint64_t, OwedPeriod> owed_periods(const ReadView& view, const Context& context,
                                                 const wire::OrderRecord& order);

// Returns when every owed period has either finished its inspection week or missed its deadline. It
// is kUntilDecided while an edition waits for an office.
std::uint64_t owed_periods_end(const ReadView& view, const Context& context,
                               const wire::OrderRecord& order);

// An irregular series has no periods, so each edition earns the time until the next one appears.
struct OwedTime {
    Spans
        unearned;  // the time of editions that are trivial or barred, or whose week has not ended by `seen_by`
    std::uint64_t awaited_ms = 0;
};
OwedTime owed_time(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                   TimeMs seen_by);

}  // namespace sanquan::contracts
