// Who may read a listing or an order without being a party to it or its supervisor. Any thread.
#pragma once

#include "ledger/codec/state_market.pb.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// Whether visitors find the listing in the shop.
bool is_public_listing(const StateSnapshot& state, const wire::ListingRecord& listing);

// Whether the viewer sits on a panel of the order's dispute, convened one, or must do so now.
bool hears_dispute(const StateSnapshot& state, const wire::OrderRecord& order,
                   const MaybeViewer& viewer);

}  // namespace sanquan::node
