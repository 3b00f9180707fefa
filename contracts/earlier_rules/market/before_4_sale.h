// How rules versions 1 to 3 divide the price of a whole asset. Pure.
//
// Example: an asset without sources is sold for 100 fen, and both owners agree. They own 66.67% and
// 33.33%, so they get 67 and 33 fen: the odd fen goes to the largest remainder.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_market.pb.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

void pay_sellers_before_4(Overlay& overlay, const Context& context,
                          const wire::TradeOwnership& sale, const wire::AssetRecord& asset,
                          bool is_minority_bound);

}  // namespace sanquan::contracts
