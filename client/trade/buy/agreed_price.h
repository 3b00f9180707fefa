// The price that holds for one buyer, which a negotiation may have changed. Purchases of files and of calls share it.
#pragma once

#include "client/trade/buy/buyer.h"
#include "client/trade/buy/offer.h"
#include "client/trade/buy/order.h"

namespace sanquan::trade {

// The offer for a new order: at the lowest price of the buyer's unused negotiations and private offers, if it has any.
Result<Offer> load_agreed_offer(Buyer& buyer, Offer offer);

// The offer at the price of an order that was placed on it.
Offer offer_as_ordered(Offer offer, const Order& order);

}  // namespace sanquan::trade
