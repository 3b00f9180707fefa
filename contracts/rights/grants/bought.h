// The checks that still apply when a buyer uses a paid licence (paid.h). There are fewer than at
// the purchase, so that a seller cannot take back what it has sold. Pure.
#pragma once

#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "contracts/rights/grants/grant_chain.h"

namespace sanquan::contracts {

// Whether `each`, the price for one payee, is the fee per use that was judged when the licence was bought.
bool pays_agreed_fee(const ReadView& view, const Context& context, const GrantLink& licence,
                     const wire::Money& each);

// Replaces tradable() after a purchase. A seller could make tradable() fail by reopening reviews or
// ending its sources' grants. So only adverse verdicts and the ethics review bind the buyer:
// kLevelCore, kReviewNegative, kReviewMissing, kReviewExpired.
Verdict usable_by_buyer(const ReadView& view, const Context& context, const std::string& code,
                        const std::string& purpose);

}  // namespace sanquan::contracts
