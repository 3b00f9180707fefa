// A listing as its buyer reads it, and the order that takes it.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/cli/buy/purchase.h"

namespace sanquan::cli::buy {

struct Offer {
    boost::json::object listing;
    boost::json::object about;
    wire::CreateListing terms;
    std::string seller;
    Bytes content;
};

Result<Offer> load_offer(Buyer& buyer, const std::string& listing);

// What a purchase without a reference does. The node chooses, from the buyer's orders and licences for the listing's asset.
struct OwnPurchase {
    bool is_already_bought = false;  // it must not go on
    std::string reference;
    std::string order;  // empty for a new one, and for a licence that came without an order
    std::string listing;
    std::string grant;
};

Result<OwnPurchase> load_own_purchase(Buyer& buyer, const std::string& listing);

// Asset, seller, terms and price.
std::string offer_text(const Context& context, const Offer& offer);

// The order, under `reference`. It refuses what cannot be bought, or not within the flags' limits.
Result<wire::PlaceOrder> make_order(Context& context, const PurchaseFlags& flags,
                                    const Offer& offer, const std::string& reference);

}  // namespace sanquan::cli::buy
