// Protects co-owners who were outvoted. A majority decides who sells the data, but it can give away
// only its own part of the price. Pure.
//
// The "pact" is the latest royalty rate and minimum prices that all owners signed. Until it
// expires, the majority cannot lower those prices, and an owner who does not sign a new grant keeps
// the pact's rate. If the majority sells the data itself or takes a fee, all that the co-owners
// receive is divided by ownership, whatever the split calls it.
//
// Example: A owns 70% and B 30%, and A makes itself the seller without B's signature. Tax takes 10%
// of the price. B must get 30% of the other 90%, which is 27%, even if the grant's royalty would
// give it only 3%. A keeps 63%. A listing that gives B only the 3% is refused.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "ledger/codec/split.pb.h"

namespace sanquan::contracts {

// Checks that a grant by the owners keeps the pact's minimum prices: kBelowLeastPrice,
// kBelowLeastCallPrice.
Verdict require_pact_kept(const ReadView& view, const Context& context,
                          const wire::GrantRight& grant, bool can_earn);

// Records in `promise` which owners signed the grant and which did not. If all signed, the terms
// that it states become the pact, unless the running pact lasts longer.
void note_majority(Overlay& overlay, const Context& context, const wire::GrantRight& grant,
                   wire::PromiseRecord& promise);

// If the pact has a minimum price, every owner must sign to give the data away: kBelowLeastPrice.
Verdict require_pact_allows_gift(const ReadView& view, const Context& context,
                                 const std::string& code);

// Whether one of the source's present owners did not sign its grant.
bool has_minority(const RoyaltySource& source);

// Moves basis points from each majority to its minority, until the minority is paid in proportion
// to its ownership. `sold` is the asset that earns the payment.
void level_minorities(wire::Split& split, const ReadView& view, const Context& context,
                      const wire::AssetRecord& sold, const std::vector<RoyaltySource>& sources);

}  // namespace sanquan::contracts
