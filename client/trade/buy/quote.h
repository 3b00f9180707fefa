// What a new order of a listing would be for this buyer: which listing, which edition, and which licence it continues.
// Purchases of files and of calls share it.
#pragma once

#include <string>
#include <vector>

#include "client/trade/buy/buyer.h"
#include "client/trade/buy/offer.h"

namespace sanquan::trade {

// The listing that has taken the offer's place, with the offer as its `earlier`. Otherwise the offer itself.
Result<Offer> load_successor(Buyer& buyer, Offer offer);

// The offer at the agreed price, with the edition that it would deliver and the licence that it would continue.
// It refuses what make_order refuses. With `options.must_renew`, kNotRenewable if paid days would be lost.
Status complete_quote(Buyer& buyer, const OrderOptions& options, const std::string& reference,
                      Offer& offer);

// The listings of the asset that can be ordered now.
Result<std::vector<Offer>> load_plans(Buyer& buyer, const std::string& asset);

}  // namespace sanquan::trade
