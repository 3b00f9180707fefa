// One escrow: money reaches a seller only for what the buyer could inspect. Pure.
//
//  1. The price of every order waits in escrow, whether it buys a licence, calls or an asset.
//  2. A file can be inspected at its delivery. Its price is paid out when the buyer accepts, or has let its time to complain pass.
//  3. Calls can be inspected only one by one, so their price stays in escrow as a deposit. Claims draw it down: a package by
//     its calls, and a flat rate or an entry fee by time.
//     A subscription's price is such a deposit too. Its account says what is earned and what goes back (account.h).
//  4. The buyer can complain about the rest of a deposit until the licence's term ends. Calls and new editions pause meanwhile.
//  5. Without a complaint the rest then goes to the seller and the other payees, unless no call was ever claimed.
//     It also goes back if the licence is revoked, or an office ends the asset, before the term is over.
//     An exclusive licence serves its holder even without a call.
//
// arbiters.h says who decides a complaint, and price_hold.h how an objection holds a price.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/base/amount.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether the order's settlement leaves its price in escrow.
bool becomes_deposit(const ReadView& view, const Context& context, const wire::OrderRecord& order);

// Keeps the order's price in escrow at its settlement.
void open_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order);

// Pays for `calls` newly claimed calls of the meter, if its order has a deposit, and adds the receipt's facts.
void draw_deposit(Overlay& overlay, const Context& context, const wire::MeterRecord& meter,
                  std::uint64_t calls, std::vector<Fact>& facts);

// What SettleDeposit would release now for the months that a subscription has run; zero for any other order.
Amount months_due(const ReadView& view, const Context& context, const wire::OrderRecord& order);
Outcome release_months(Overlay& overlay, const Context& context, const wire::OrderRecord& order);

// The part of a subscription's price, drawn or not, that was earned by what was delivered before that moment.
Amount earned_before(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                     TimeMs moment);

// What a subscription's deposit will return for the periods that it has missed so far; zero for any other order.
Amount missed_price(const ReadView& view, const Context& context, const wire::OrderRecord& order);

// What the payee will still get from the order's deposit if all goes well; zero without one.
Amount part_in_deposit(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                       const std::string& payee);
// Pays it that much of this part early, for a refund that it makes.
void advance_from_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                          const std::string& payee, Amount amount, std::vector<Fact>& facts);

// When the licence of a settled order ends, with the time that it has gained. kUntilDecided during a stop without an end.
TimeMs deposit_term_end(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order);

// The last moment to complain about the deposit: that end or that of a subscription's last week (weeks.h).
// It reaches a working day from rules version 5 on.
TimeMs deposit_complaints_end(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order);

// An old delivered edition counts as a period, so the whole price can be released while an owed edition is still to come.
// That edition keeps its week of downloads. The order follows_dates.
bool is_earned_in_full(const ReadView& view, const std::string& id);

// A subscriber can download for as long as it can complain. 0 unless the licence of the order `id` has expired, and that time runs.
std::uint64_t late_downloads_end(const ReadView& view, const Context& context,
                                 const std::string& id);

// When a revocation, or an office's ruling on the asset, took the licence away. kUntilDecided if none did.
TimeMs licence_lost_at(const ReadView& view, const Context& context,
                       const wire::OrderRecord& order);

// What SettleDeposit will do with the rest, unless somebody acts first.
struct DepositFate {
    std::uint32_t refund_basis_points = 0;  // missed_price goes back even when this is 0
    TimeMs after;                           // kUntilDecided when the deposit waits for a decision
};

// The order has an open or disputed deposit, here and below.
DepositFate deposit_fate(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);

// Until when the seller can claim the calls that it answered before the complaint.
TimeMs disputed_claims_end(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order);

// Pauses the calls for a complaint, and returns the sum that it concerns.
Amount dispute_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order);

// Returns that part of the rest to the buyer; all of it ends the licence. What remains runs on after a complaint, and is paid
// out after the term.
Outcome settle_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                       std::uint32_t refund_basis_points);

}  // namespace sanquan::contracts
