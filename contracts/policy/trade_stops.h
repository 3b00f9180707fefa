// Finds the statements that bar trade in an asset. It tests an imaginary order against those
// requirements that do not depend on the buyer. A statement that would bar this order also bars a
// sale of the asset and a direct licence. Products and later copies of the asset can inherit the
// stop.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "contracts/policy/statement_stops.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

struct TradeStop {
    std::string requirement;  // its key
    std::string
        heir;  // the asset that inherits the stop from a source, a twin or an original; may be empty
    StatementStop stop;
};

// The name under which it is appealed. That of an inherited stop ends with its heir.
std::string trade_stop_name(const TradeStop& stop);

// Whether any requirement is in force for orders. Nothing below finds a stop otherwise.
bool has_order_requirements(const ReadView& view, const Context& context);

// The newest stop under each requirement, on the asset and on `seller`. Either may be empty.
std::vector<TradeStop> own_trade_stops(const ReadView& view, const Context& context,
                                       std::string_view code, std::string_view seller);

// The prohibitions on the asset's sources, and all stops on its original and its twins.
// What the parties of another owner's asset state about it counts only once an office has upheld it.
std::vector<TradeStop> inherited_trade_stops(const ReadView& view, const Context& context,
                                             std::string_view code, const wire::AssetRecord& asset);

// The stops on the asset that also reach other owners' products and copies.
std::vector<TradeStop> trade_stops_for_strangers(const ReadView& view, const Context& context,
                                                 const std::string& code);

// Refuses with the first of them.
Verdict require_no_trade_stop(const std::vector<TradeStop>& stops);

// The requirements that an order on this listing fails, whoever the buyer is.
Verdict check_listing_requirements(const ReadView& view, const Context& context,
                                   std::string_view listing);

}  // namespace sanquan::contracts
