// A seller agrees with a complaint by sending the decision to refund. No office takes part. Pure.
//
// Another owner gives up its part only by signing. Otherwise the seller pays it that part from its own balance.
// Fees and tax go back with the price, as after a ruling.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/rights/split.h"
#include "ledger/base/amount.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether the sender is the one who can agree: the seller, or whoever has taken over its series.
bool may_concede(const ReadView& view, const Context& context, const wire::OrderRecord& order);

struct Concession {
    Amount refund;
    PayoutParts kept;  // what the sender pays to each who has not signed
};

// The order is disputed.
Concession foresee_concession(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order);

// kOrderStatus, kInsufficientFunds.
Verdict check_concession(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);
Outcome concede(Overlay& overlay, const Context& context, const wire::OrderRecord& order);

// Returns all that is in dispute, for a concession or a decision.
Outcome uphold_complaint(Overlay& overlay, const Context& context, const wire::OrderRecord& order);

}  // namespace sanquan::contracts
