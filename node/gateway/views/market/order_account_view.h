// An order's account as the API shows it, for every kind of order and every rules version. Runs on the query threads.
#pragma once

#include <boost/json/object.hpp>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::node {

// The schema OrderAccount.
boost::json::object order_account_json(const ReadView& view, const contracts::Context& now,
                                       const wire::OrderRecord& order);

}  // namespace sanquan::node
