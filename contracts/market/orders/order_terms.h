// What keeps an order fair to both sides: how long acceptance may take, what may be delivered, and the negotiated price.
//
// The market's contracts call these. Under a rules version without the rule, each passes or does nothing. Pure.
#pragma once

#include <cstdint>
#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The longest time from delivery to acceptance that both the listing and the rules allow. Needs kAcceptanceBounded.
std::uint64_t longest_acceptance_ms(const ReadView& view, const Context& context,
                                    const std::string& listing);

// Moves the listing's limit into a record of its own, so that old clients can still decode the listing.
void store_acceptance_limit(Overlay& overlay, wire::ListingRecord& listing);

// kAcceptanceTooLong when the two deadlines lie further apart than the listing and the rules allow.
Verdict check_acceptance_time(const ReadView& view, const Context& context,
                              const wire::PlaceOrder& operation);

// The acceptance deadline of an order that is delivered now. A late delivery deadline must not postpone the payment.
TimeMs acceptance_deadline(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order);

// kContentNotRegistered. A catalogue entry with neither content nor batches has nothing to compare, and passes.
Verdict check_delivered(const ReadView& view, const Context& context, const std::string& code,
                        const Bytes& delivered);

// A price was just asked or offered. An order at that price has the VAT of this moment.
void note_price_named(Overlay& overlay, const Context& context,
                      const wire::NegotiationRecord& negotiation);

// Remembers which negotiation the order uses, until one of the next two functions is called.
void hold_negotiation(Overlay& overlay, const Context& context, const std::string& order,
                      const std::string& negotiation);
// At the delivery: the negotiated price is used up.
void spend_negotiation(Overlay& overlay, const std::string& order);
// At a cancellation: the buyer may order at that price again.
void return_negotiation(Overlay& overlay, const std::string& order);

}  // namespace sanquan::contracts
