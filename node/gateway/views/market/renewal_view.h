// Whether a subscription should be renewed while nobody watches. The command line and both libraries follow this. Gateway threads.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "contracts/core/contract.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// Adds `renewal_stop` and `renews_while_overdue` to the holding whose latest order this is, where they apply.
void add_renewal_advice(const LedgerService& ledger, const ReadView& view,
                        const contracts::Context& now, const std::string& order_id,
                        boost::json::object& shown);

}  // namespace sanquan::node
