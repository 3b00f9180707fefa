// How rules versions 2 and 3 divide a share of revenue. Pure.
#pragma once

#include <vector>

#include "contracts/market/market_rules.h"
#include "contracts/money/portions.h"
#include "ledger/codec/agreement.pb.h"

namespace sanquan::contracts {

Found<std::vector<Portion>> revenue_portions_before_4(const wire::AgreedLicence& licence,
                                                      const Context& context, const ReadView& view);

}  // namespace sanquan::contracts
