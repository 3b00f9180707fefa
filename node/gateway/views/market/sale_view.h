// What a member who thinks of buying an asset may know: the terms to name, and for how long others keep rights on it.
// It names no holder and no price that anybody paid.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>

#include "contracts/core/block_context.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::node {

// The part that one owner sells. Without a seller, all owners sell the whole asset.
struct SharesOnSale {
    std::string seller;
    std::string buyer;  // may be empty
    std::uint32_t basis_points = 0;
};

// The answer of GET /v1/assets/{code}/sale.
boost::json::object sale_json(const ReadView& view, const contracts::BlockContext& block,
                              const std::string& code, const wire::AssetRecord& asset,
                              const SharesOnSale& shares = {});

}  // namespace sanquan::node
