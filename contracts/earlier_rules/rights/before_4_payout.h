// How rules versions 1 to 3 divide a payment without a listing. Pure.
//
// Example: under version 1, a use costs 15 fen and the network's minimum share is 10%. The owners'
// 1.5 fen are rounded up to 2, and the seller gets 13.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "contracts/rights/revenue/payout.h"

namespace sanquan::contracts {

// Under version 1, all owners who are not sellers divide the network's minimum share. Refuses with
// kNoOwnerShare if there are too many of them.
Verdict check_other_owners(const std::string& code, const std::set<std::string>& payees,
                           const ReadView& view);
void pay_with_pooled_share(const Payout& payout, const Context& context, Overlay& overlay);

// Versions 2 and 3.
Verdict check_payout_before_4(const Payout& payout, const std::vector<RoyaltySource>& sources,
                              const Context& context, const ReadView& view);

PayoutParts payout_parts_before_4(const Payout& payout, const Context& context,
                                  const ReadView& view);

}  // namespace sanquan::contracts
