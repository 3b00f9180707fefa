// A listing's terms and prices in words. `listing` is the API's JSON.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/cli/shell/command.h"
#include "client/trade/buy/offer.h"

namespace sanquan::cli::buy {

inline bool sells_calls(const boost::json::object& listing) { return listing.contains("calls"); }

// Asset, seller, terms and price.
std::string offer_text(const Context& context, const trade::Offer& offer);

// "CNY 0.002 a call", "CNY 50.00 for 1000 calls".
std::string calls_price_words(const Context& context, const boost::json::object& listing);

// The command that calls the listing's first route.
std::string call_command(const Context& context, const boost::json::object& listing,
                         const std::string& as);

}  // namespace sanquan::cli::buy
