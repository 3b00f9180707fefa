// Who decides an open complaint, and by when. Any thread.
#pragma once

#include <boost/json/object.hpp>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::node {

// Adds the records of the latest complaint, and `hearing` while it is open. The sender of `now` is the reader.
void add_hearing(const ReadView& view, const contracts::Context& now,
                 const wire::OrderRecord& order, boost::json::object& body);

}  // namespace sanquan::node
