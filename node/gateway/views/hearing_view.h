// Who decides an open complaint, and by when. Any thread.
#pragma once

#include <boost/json/object.hpp>

#include "ledger/codec/state_market.pb.h"
#include "node/gateway/views/viewer.h"

namespace sanquan::node {

// Whether the viewer sits on a panel of the order's dispute, convened one, or must do so now.
bool hears_dispute(const StateSnapshot& state, const wire::OrderRecord& order,
                   const MaybeViewer& viewer);

// Adds the field `hearing` while a complaint is open.
void add_hearing(const StateSnapshot& state, const wire::OrderRecord& order,
                 const MaybeViewer& viewer, boost::json::object& body);

}  // namespace sanquan::node
