// A listing's terms and prices in words.
#pragma once

#include <array>
#include <string>

#include "client/cli/shell/command.h"
#include "client/trade/buy/offer.h"

namespace sanquan::cli::buy {

// The fields of wire::CreateListing that say what a licence allows.
constexpr std::array kLicenceFields{"licence_term_ms", "actions", "exclusive", "purposes",
                                    "constraints"};
std::string term_text(const Context& context, const trade::Offer& offer, const char* field);

// Asset, seller, terms and price.
std::string offer_text(const Context& context, const trade::Offer& offer);

// "CNY 0.002 a call", "CNY 50.00 for 1000 calls".
std::string calls_price_words(const Context& context, const trade::Offer& offer);
std::string calls_price_words(const Context& context, const api::Listing& listing);

// The command that calls the listing's first route.
std::string call_command(const Context& context, const api::Listing& listing,
                         const std::string& as);

}  // namespace sanquan::cli::buy
