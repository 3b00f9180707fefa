// What the immediate sale of an asset shares with the sale by an order. Pure.
#pragma once

#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/revenue/split.h"
#include "ledger/codec/operations_market.pb.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

inline constexpr ByteView kTradeReference = "trade";

// Everything that TradeOwnership asks of the parties, the asset and the buyer's funds.
Verdict check_sale_of_asset(const wire::TradeOwnership& operation, const Context& context,
                            const ReadView& view);

// Who gets the price, from rules version 4 on.
wire::Split split_of_sale(const ReadView& view, const Context& context,
                          const wire::TradeOwnership& sale, const Shares& fees);

// Gives the certified asset to the buyer, and ends what the sellers held in it.
void convey_asset(Overlay& overlay, const Context& context, const wire::TradeOwnership& sale,
                  wire::AssetRecord asset, std::vector<Fact>& facts);

}  // namespace sanquan::contracts
