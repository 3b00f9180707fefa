// How a subscription that was ordered under rules version 5 earns its price. It keeps these terms
// after an upgrade, so callers ask follows_dates and not the version. Pure.
//
// Such an order has no inspection weeks. A period earns as soon as its edition appears in the
// order's span, and the account ends with the licence.
//
// Example: a subscription costs 120 fen for three equal periods. The second edition appears in its
// period and earns 40 fen at once. Under version 6, the buyer would first have a week to inspect it.
#pragma once

#include <cstdint>
#include <string>

#include "contracts/core/contract.h"
#include "contracts/market/deposits/account.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Counts the periods whose editions the buyer could obtain before that moment.
PeriodTally tally_before_6(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order, TimeMs before);

// In an irregular series, an edition earns the time until the next one appears. Its stops count
// only within that time.
void add_stops_of_newest_before_6(const ReadView& view, const std::string& code,
                                  std::uint64_t since, Spans& stops);

// Returns how long the release of money waits, for an order of rules version 5. That is a quarter
// of a month if, in that time before `moment`, periods earned at more than twice the usual pace.
// Otherwise it is 0.
// SECURITY: the seller of an abandoned series could otherwise fill every period with junk, and draw
// the money before the buyer has looked.
std::uint64_t time_to_look_ms_before_6(const ReadView& view, const Context& context,
                                       const wire::OrderRecord& order, TimeMs moment);

// The buyer pays for the editions that appeared during its complaint, so a licence that expired
// meanwhile reopens for their download. If a stop still blocks them, the complaint's time is added
// to that stop, so that they earn only when it ends.
void reopen_for_paused_editions_before_6(Overlay& overlay, const Context& context,
                                         const wire::OrderRecord& order);

}  // namespace sanquan::contracts
