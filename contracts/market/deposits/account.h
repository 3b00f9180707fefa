// One account: a subscriber pays for what it could obtain. Pure.
//
//  1. An order is owed one term of promised periods (orders/fixed_terms.h).
//  2. Each of them earns its part of the price when an edition of it has had its week (owed_periods.h). An irregular series
//     earns by the time that was not stopped.
//  3. What is earned is released month by month, and is then beyond complaint. The rest goes back after the last week.
//  4. Refunds and rulings count towards what goes back.
//
// An order of rules version 5 has no weeks. Its periods earn as soon as they appear in its span, and it ends with its licence.
//
// This file reckons, account_payouts.h moves the money, and delivery/included_editions.h answers for access.
// Every function needs a settled order with a span.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "contracts/rights/stops.h"
#include "ledger/base/amount.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Rounded down, and at most the whole amount.
Amount fraction_of(Amount amount, std::uint64_t part, std::uint64_t whole);

// What `amount` has more than `other`; zero if it has less.
inline Amount excess_of(Amount amount, Amount other) {
    return amount.minus(other).value_or(Amount());
}

// The dates of the owed periods, of which the first and the last may be owed only in part. Empty without a calendar.
Span owed_dates(const wire::OrderAccountRecord& account);

// Until when an owed period can still be made up: the span's end, with the time that the licence has gained.
TimeMs late_editions_end(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);

// The beginning of the stop that runs now, or ran when the deposit closed; kUntilDecided without one. Later editions earn nothing.
TimeMs obtainable_before(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);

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

// The price of the editions that have had their week by that moment. The order follows_dates, here and in weeks_end.
Amount seen_price(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                  TimeMs moment);

// When nothing more can earn; kUntilDecided while an edition waits for an office.
TimeMs weeks_end(const ReadView& view, const Context& context, const wire::OrderRecord& order);

// For an order of rules version 5.
// SECURITY: the seller of a dead series could fill every period with junk, and draw the money before the buyer has looked.
// So this is a quarter of a month if, in that time before `moment`, periods were earned at more than twice the usual pace. Else 0.
std::uint64_t time_to_look_ms(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order, TimeMs moment);

}  // namespace sanquan::contracts
