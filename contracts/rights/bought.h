// What is still asked of the holder of a paid licence (paid.h) when it uses the licence. Pure.
#pragma once

#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "contracts/rights/grant_chain.h"

namespace sanquan::contracts {

// Whether `each`, the price for one payee, is the fee per use that was judged when the licence was bought.
bool pays_agreed_fee(const ReadView& view, const Context& context, const GrantLink& licence,
                     const wire::Money& each);

// Stands in for tradable() after a purchase. A seller can reopen the reviews of trade and end its sources' grants, so only
// adverse verdicts and the ethics review bind the buyer: kLevelCore, kReviewNegative, kReviewMissing, kReviewExpired.
Verdict usable_by_buyer(const ReadView& view, const Context& context, const std::string& code,
                        const std::string& purpose);

}  // namespace sanquan::contracts
