// Who decides an open complaint, and by when. Any thread.
#pragma once

#include <boost/json/object.hpp>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// Whether the viewer sits on a panel of the order's dispute, convened one, or must do so now.
bool hears_dispute(const StateSnapshot& state, const wire::OrderRecord& order,
                   const MaybeViewer& viewer);

// Adds the records of the latest complaint, and `hearing` while it is open. The sender of `now` is the reader.
void add_hearing(const ReadView& view, const contracts::Context& now,
                 const wire::OrderRecord& order, boost::json::object& body);

}  // namespace sanquan::node
