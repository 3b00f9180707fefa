// The statements that stop trade in an asset. Whatever would stop an order stops a sale and a direct licence too, and
// the trade in a product or a later copy of the asset.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "contracts/policy/statement_stops.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

struct TradeStop {
    std::string requirement;  // its key
    std::string through;  // the source or the original that is stopped; empty for the asset itself
    StatementStop stop;
};

// Whether any requirement is in force for orders. Nothing below finds a stop otherwise.
bool has_order_requirements(const ReadView& view, const Context& context);

// The newest stop under each requirement, on the asset and on `seller`. Either may be empty.
std::vector<TradeStop> own_trade_stops(const ReadView& view, const Context& context,
                                       std::string_view code, std::string_view seller);

// The prohibitions on the asset's sources, and all stops on its original and its twins.
std::vector<TradeStop> inherited_trade_stops(const ReadView& view, const Context& context,
                                             std::string_view code, const wire::AssetRecord& asset);

// Refuses with the first of them.
Verdict require_no_trade_stop(const std::vector<TradeStop>& stops);

// The requirements that an order on this listing fails, whoever the buyer is.
Verdict check_listing_requirements(const ReadView& view, const Context& context,
                                   std::string_view listing);

}  // namespace sanquan::contracts
