// What a server must have in store for an asset. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <span>
#include <string>

#include "contracts/core/block_context.h"
#include "ledger/codec/state_market.pb.h"
#include "node/gateway/views/assets/effective_status.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// The listing that a record reference/<seller>/listing/… points to, or null.
Shared<wire::ListingRecord> referenced_listing(const ReadView& view, const Bytes& reference);

// `listings` are the seller's for this asset, and may be none.
boost::json::object served_asset_json(const StateSnapshot& state,
                                      const contracts::BlockContext& block,
                                      const std::string& seller, const std::string& code,
                                      std::span<const Shared<wire::ListingRecord>> listings,
                                      EffectiveStatus& effective);

}  // namespace sanquan::node
