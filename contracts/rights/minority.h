// A majority decides who sells the data, but it can give away only its own part of the price. Pure.
//
// The last revenue terms that all owners signed are their pact. Until its end date, the majority cannot lower its least prices,
// and an owner who does not sign a grant keeps its part of the pact's share. If the majority sells the data itself, all that
// the co-owners get is divided by ownership, whatever the parts are called.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/revenue_terms.h"
#include "ledger/codec/split.pb.h"

namespace sanquan::contracts {

// For a grant that the owners make: kBelowLeastPrice, kBelowLeastCallPrice.
Verdict require_pact_kept(const ReadView& view, const Context& context,
                          const wire::GrantRight& grant, bool can_earn);

// For such a grant: enters in `promise` who signed and who did not, and stores the pact if all did.
void note_majority(Overlay& overlay, const Context& context, const wire::GrantRight& grant,
                   wire::PromiseRecord& promise);

// Only all owners together give away data whose pact has a least price: kBelowLeastPrice.
Verdict require_pact_allows_gift(const ReadView& view, const Context& context,
                                 const std::string& code);

// Whether one of today's owners did not sign the stake's grant.
bool has_minority(const Stake& stake);

// Moves to each minority what its majority would pay itself beyond its own part. `sold` is the asset that earns the payment.
void level_minorities(wire::Split& split, const ReadView& view, const Context& context,
                      const wire::AssetRecord& sold, const std::vector<Stake>& stakes);

}  // namespace sanquan::contracts
