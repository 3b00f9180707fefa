// Computes how much of a subscription's price the seller has earned. A subscriber pays only for the
// editions that it could download. Pure.
//
//  1. The order buys the periods that the series promises for one term (orders/fixed_terms.h). The
//     price is divided among them by their length, so February costs less than March.
//  2. A period earns its part once the buyer has had a week to inspect an edition of it
//     (owed_periods.h). An irregular series has no periods, and earns by the time during which it
//     was not stopped.
//  3. Earnings are released month by month, and the buyer can then no longer complain about them.
//     The unearned rest returns to the buyer after the last inspection week.
//  4. Earlier refunds, whether voluntary or ruled, are deducted from that rest.
//
// Example: a subscription costs 120 fen for three equal periods, and the second gets no edition.
// The seller and the other payees earn 80 fen, and 40 return to the buyer without a complaint. The
// earned total is rounded down, so a price of 100 would earn 66 and return 34.
//
// An order of rules version 5 earns differently (earlier_rules/market/before_6_account.h).
//
// account_payouts.h moves the money, and delivery/included_editions.h decides access. Every order
// that is passed here must be settled and have a span.
#pragma once

#include <cstdint>
#include <map>

#include "contracts/core/contract.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/base/amount.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Returns amount * part / whole, rounded down and at most `amount`.
Amount fraction_of(Amount amount, std::uint64_t part, std::uint64_t whole);

// Returns amount - other, or zero if `other` is larger.
inline Amount excess_of(Amount amount, Amount other) {
    return amount.minus(other).value_or(Amount());
}

// Returns the dates from the beginning of the period to that of the next.
Span dates_of_period(const wire::Calendar& calendar, std::uint64_t period);

// Returns for how long the two spans overlap.
std::uint64_t common_ms(Span one, Span other);

// Returns the dates that the price pays for. They last as long as the order's span.
Span dates_paid_for(const wire::OrderAccountRecord& account);

// The dates of the owed periods, of which the first and the last may be owed only in part. Empty without a calendar.
Span owed_dates(const wire::OrderAccountRecord& account);

// Returns until when a late edition can still fill an owed period: the span's end plus the
// licence's extension.
TimeMs late_editions_end(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);

// The beginning of the stop that runs now, or ran when the deposit closed; kUntilDecided without one. Later editions earn nothing.
TimeMs obtainable_before(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);

// For each period, the milliseconds that it stands for.
struct PeriodTally {
    std::map<std::uint64_t, std::uint64_t> obtained = {};
    std::map<std::uint64_t, std::uint64_t> waiting = {};  // for an office, so they are not missed
    bool is_over = false;
};

struct Reckoning {
    Amount earned;
    Amount missed;  // the price of what is overdue
    std::uint64_t periods_owed = 0;
    std::uint64_t periods_obtained = 0;
    std::uint64_t periods_missed = 0;
};

// Counts what the buyer could obtain before that moment.
Reckoning reckon(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                 TimeMs before = TimeMs{kUntilDecided});

// Returns the price of the editions whose inspection weeks have ended by `moment`. follows_dates
// must hold for the order, here and in weeks_end.
Amount seen_price(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                  TimeMs moment);

// When nothing more can earn; kUntilDecided while an edition waits for an office.
TimeMs weeks_end(const ReadView& view, const Context& context, const wire::OrderRecord& order);

}  // namespace sanquan::contracts
