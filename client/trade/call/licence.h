// The licence that calls rest on: its offer, its order, and the seller's delivery, which is only a record.
#pragma once

#include <string>

#include "client/trade/buy/offer.h"
#include "client/trade/buy/order.h"

namespace sanquan::trade {

// An offer that has `calls`; kCallsNotOffered.
Result<Offer> load_call_offer(Buyer& buyer, const std::string& listing);

// The reference under which the buyer has ordered this listing, or will.
Result<std::string> choose_reference(Buyer& buyer, const std::string& listing);

// Whether the seller's service could deliver now. Ask before paying.
Status check_call_service(Buyer& buyer, const Offer& offer);

// The order, once it is delivered or further. It takes the price back if the delivery is overdue.
// kOrderRefunded, kOrderDisputed, kWrongContent, or what the seller's service says.
Result<Order> obtain_delivery(Buyer& buyer, const std::string& id);

}  // namespace sanquan::trade
