// Decides when an order's price leaves escrow. A seller is paid only for what the buyer could
// inspect. Pure.
//
//  1. The price of every order waits in escrow, whether it buys a licence, calls or an asset.
//  2. A file can be inspected at its delivery. Its price is paid out when the buyer accepts it, or
//     when the time to complain has passed.
//  3. The price of calls stays in escrow after the settlement, as a "deposit". The seller's claims
//     draw on it: by the number of calls for a package, and by elapsed time for a flat rate or an
//     entry fee. A subscription's price is a deposit too, and account.h says what it earns and
//     returns.
//  4. The buyer can complain about the rest of a deposit until deposit_complaints_end. Calls and
//     new editions pause during the complaint.
//  5. Without a complaint, the rest of a deposit for calls then goes to the seller and the other
//     payees. It returns to the buyer if no call was ever claimed, unless the licence was
//     exclusive.
//  6. The unearned rest also returns if the licence is revoked, or an office ends the asset, before
//     the term is over.
//
// Example: a package of 300 calls costs 1,000 fen. A claim for 100 calls draws 333 fen, rounded
// down. The buyer can complain about the other 667. If it does not, the payees get them after the
// term, even if it made no more calls.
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
// Pays the payee `amount` of that part early, so that it can make a refund.
void advance_from_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                          const std::string& payee, Amount amount, std::vector<Fact>& facts);

// When the licence of a settled order ends, with the time that it has gained. kUntilDecided during a stop without an end.
TimeMs deposit_term_end(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order);

// Returns the last moment to complain about the deposit. That is the licence's end, or the end of a
// subscription's last inspection week if that is later (weeks.h). From rules version 5 on, it is
// extended to a working day.
TimeMs deposit_complaints_end(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order);

// Whether the whole price of the order `id` has been released. follows_dates must hold for it. An
// owed edition may still be to come, because an old edition that was delivered with the order earns
// like a period. The buyer still gets its week to download the owed one.
bool is_earned_in_full(const ReadView& view, const std::string& id);

// Returns until when the subscriber of the order `id` can download after its licence has expired,
// which is for as long as it can complain. Returns 0 outside that time.
std::uint64_t late_downloads_end(const ReadView& view, const Context& context,
                                 const std::string& id);

// When a revocation, or an office's ruling on the asset, took the licence away. kUntilDecided if none did.
TimeMs licence_lost_at(const ReadView& view, const Context& context,
                       const wire::OrderRecord& order);

// What SettleDeposit will do with the rest, unless somebody acts first.
struct DepositOutcome {
    std::uint32_t refund_basis_points = 0;  // missed_price goes back even when this is 0
    TimeMs after;                           // kUntilDecided when the deposit waits for a decision
};

// The order has an open or disputed deposit, here and below.
DepositOutcome deposit_fate(const ReadView& view, const Context& context,
                            const wire::OrderRecord& order);

// Until when the seller can claim the calls that it answered before the complaint.
TimeMs disputed_claims_end(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order);

// Pauses the calls for a complaint, and returns the sum that it concerns.
Amount dispute_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order);

// Refunds `refund_basis_points` of what is left in the deposit. A full refund ends the licence.
// After a complaint, the remainder stays in the deposit. After the term, it is paid out.
Outcome settle_deposit(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                       std::uint32_t refund_basis_points);

}  // namespace sanquan::contracts
