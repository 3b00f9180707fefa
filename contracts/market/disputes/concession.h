// Lets a seller accept a complaint and refund the buyer, without an arbiter. Pure.
//
// The seller cannot give away other people's income. It pays each owner or operator who has not
// signed what that party loses, from its own balance. Fees and tax return to the buyer with the
// price, as after a ruling.
//
// Example: a price of 1,000 fen would pay 60 in tax, 250 to the owner and 690 to the seller. If the
// seller concedes alone, the buyer gets the 1,000 from escrow, and the seller pays the owner 250.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/rights/revenue/split.h"
#include "ledger/base/amount.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether the sender is the one who can agree: the seller, or whoever has taken over its series.
bool may_concede(const ReadView& view, const Context& context, const wire::OrderRecord& order);

struct Concession {
    Amount refund;
    PayoutParts kept;  // what the sender pays to each who has not signed
};

// Computes what a concession would move, without changing the state. The order must be disputed.
Concession foresee_concession(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order);

// kOrderStatus, kInsufficientFunds.
Verdict check_concession(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);
Outcome concede(Overlay& overlay, const Context& context, const wire::OrderRecord& order);

// Returns all that is in dispute, for a concession or a decision.
Outcome uphold_complaint(Overlay& overlay, const Context& context, const wire::OrderRecord& order);

}  // namespace sanquan::contracts
