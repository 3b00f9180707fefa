// A buyer's packages of calls add up: when one is used up, the calls go on under the next, also on a listing's successor.
#pragma once

#include <string>

#include "client/trade/buy/renewal.h"
#include "client/trade/call/call_budget.h"

namespace sanquan::trade {

// The listing to call. For one that was replaced, it is the first on which the buyer has calls left, or else the successor.
Result<Offer> choose_call_offer(Buyer& buyer, const std::string& listing,
                                const std::string& reference);

// The reference of the licence for the next meter: `current`, unless that has run out and the buyer holds another.
// Close the last meter first, because an open one reserves its calls.
Result<std::string> choose_package(Buyer& buyer, const Offer& offer, const CallBudget& budget,
                                   const std::string& current);

// Takes the renewal of a licence for calls to its settlement. It opens no meter, and saves no voucher.
PurchaseReport renew_calls(Buyer& buyer, const Renewal& renewal, PurchaseListener& listener);

}  // namespace sanquan::trade
