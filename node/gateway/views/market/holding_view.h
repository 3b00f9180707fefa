// A customer's licences for one asset, as the customer and as its seller see them. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <optional>
#include <string>

#include "contracts/core/contract.h"
#include "contracts/market/orders/holding.h"
#include "ledger/codec/state_market.pb.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// Adds `plan`, if the listing has one.
void add_plan(const ReadView& view, const std::string& listing, boost::json::object& shown);

// Adds `successor`, if another listing has taken this one's place.
void add_successor(const ReadView& view, const std::string& listing, boost::json::object& shown);

// Nothing if the holder never had a licence for the asset.
std::optional<boost::json::object> holding_json(const ReadView& view, const contracts::Context& now,
                                                const std::string& asset,
                                                const std::string& holder);

// The holder's running licence that ends last, among those that `seller` gave; an empty `seller` stands for all.
std::optional<contracts::HeldLicence> running_licence(const ReadView& view,
                                                      const contracts::Context& now,
                                                      const std::string& asset,
                                                      const std::string& holder,
                                                      const std::string& seller);

// How many organisations have a running licence for the listing's asset from its seller, under any plan.
std::size_t count_customers(const LedgerService& ledger, const contracts::Context& now,
                            const wire::ListingRecord& listing);

}  // namespace sanquan::node
