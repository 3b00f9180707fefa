// The parts of a sale's view that list what burdens the asset: rights, agreements and sources.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::node {

// Adds the operation rights, exclusive rights, agreements and offers that remain in `sold`, the state after the sale.
void add_remaining_rights(const ReadView& sold, const contracts::Context& context,
                          const std::string& code, boost::json::object& body);

// Adds how long the owners' own rights run in `view`. They end with a sale of the whole, but not with every sale of shares.
void add_owners_rights(const ReadView& view, const contracts::Context& context,
                       const std::string& code, boost::json::object& body);

// Adds what the sources of a product take from every price and how long they serve it, and what the asset itself owes to
// products. The context's signers are the sellers.
void add_sources(const ReadView& view, const contracts::Context& context, const std::string& code,
                 boost::json::object& body);

}  // namespace sanquan::node
