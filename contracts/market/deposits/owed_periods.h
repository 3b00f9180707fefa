// What became of the periods that a subscription is owed, by their editions' dates (delivery/dated_plan.h) and weeks (weeks.h).
// account.h turns this into money. The order is settled and follows_dates. Pure.
#pragma once

#include <cstdint>
#include <map>

#include "contracts/core/contract.h"
#include "contracts/market/deposits/weeks.h"
#include "contracts/rights/stops.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Of a period's editions, the one whose week ends first counts.
struct OwedPeriod {
    std::uint64_t appeared_ms = kUntilDecided;
    Week week = {};

    [[nodiscard]] bool earns() const { return week.ends_ms != kUntilDecided; }
    [[nodiscard]] bool awaits_office() const { return week.awaited_ms == kUntilDecided; }
};

// Those with an edition, and the delivered edition's even if it is not owed. The order has a calendar.
std::map<std::uint64_t, OwedPeriod> owed_periods(const ReadView& view, const Context& context,
                                                 const wire::OrderRecord& order);

// When each owed period has had its week or has passed its deadline; kUntilDecided while one waits for an office.
std::uint64_t owed_periods_end(const ReadView& view, const Context& context,
                               const wire::OrderRecord& order);

// Without periods, an edition stands for the time until the next one appears.
struct OwedTime {
    Spans
        unearned;  // the time of editions that are trivial or barred, or whose week has not ended by `seen_by`
    std::uint64_t awaited_ms = 0;
};
OwedTime owed_time(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                   TimeMs seen_by);

}  // namespace sanquan::contracts
