// A sealed order's record, for those who may read the order. The key opens only the copy that the buyer holds.
#pragma once

#include <boost/json/object.hpp>

#include "contracts/market/delivery/sealed_orders.h"
#include "ledger/codec/json_format.h"

namespace sanquan::node {

// Adds nothing if `seal` is null.
inline void add_seal(const Shared<wire::SealedOrderRecord>& seal, boost::json::object& body) {
    if (seal) {
        boost::json::object shown = to_json(*seal);
        shown["step"] = contracts::step_of(*seal);
        body["sealed"] = std::move(shown);
    }
}

}  // namespace sanquan::node
