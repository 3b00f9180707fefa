// An order as the API shows it, with the records that stand beside it. The caller has checked who may read it. Any thread.
#pragma once

#include <boost/json/object.hpp>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::node {

// The deposit of an order that has one, and what will become of its rest.
boost::json::object deposit_json(const ReadView& view, const contracts::Context& now,
                                 const wire::OrderRecord& order);

// Adds `deposit`, `sale`, `holding` and `refund`, if the order has them, and `refundable` once it is settled.
void add_order_details(const ReadView& view, const contracts::Context& now,
                       const wire::OrderRecord& order, boost::json::object& body);

// The whole answer about one order. The sender of `now` is the reader.
boost::json::object order_answer(const ReadView& view, const contracts::Context& now,
                                 const wire::OrderRecord& order);

}  // namespace sanquan::node
