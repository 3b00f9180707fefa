// How rules versions 2 and 3 divide a share of revenue. Pure.
//
// Example: a licensee declares 10,000 fen of revenue and owes 10% of it. If the listing's split of
// 75% to the seller and 25% to the owner is still fair, they get 750 and 250 fen.
#pragma once

#include <vector>

#include "contracts/market/market_rules.h"
#include "contracts/money/portions.h"
#include "ledger/codec/agreement.pb.h"

namespace sanquan::contracts {

Found<std::vector<Portion>> revenue_portions_before_4(const wire::AgreedLicence& licence,
                                                      const Context& context, const ReadView& view);

}  // namespace sanquan::contracts
