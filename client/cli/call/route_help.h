// `sanquan call LISTING` without a route: the terms, and the parameters that the seller's service publishes.
#pragma once

#include <string>

#include "client/cli/shell/command.h"
#include "client/trade/buy/offer.h"

namespace sanquan::cli::call {

// A service that is down or of an earlier release only leaves the parameters out.
void show_call_offer(const Context& context, trade::Buyer& buyer, const trade::Offer& offer,
                     const std::string& as);

}  // namespace sanquan::cli::call
