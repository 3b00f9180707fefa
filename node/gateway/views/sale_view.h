// What a member who thinks of buying an asset may know: the terms to name, and for how long others keep rights on it.
// It names no holder and no price.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "contracts/core/block_context.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::node {

// The answer of GET /v1/assets/{code}/sale.
boost::json::object sale_json(const ReadView& view, const contracts::BlockContext& block,
                              const std::string& code, const wire::AssetRecord& asset);

}  // namespace sanquan::node
