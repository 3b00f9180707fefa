// How rules versions 2 and 3 divide a payment without a listing. Pure.
#pragma once

#include <vector>

#include "contracts/rights/payout.h"

namespace sanquan::contracts {

Verdict check_payout_before_4(const Payout& payout, const std::vector<Stake>& stakes,
                              const Context& context, const ReadView& view);

PayoutParts payout_parts_before_4(const Payout& payout, const Context& context,
                                  const ReadView& view);

}  // namespace sanquan::contracts
