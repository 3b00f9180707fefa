// Which order continues a holding. A renewal is then a purchase like any other, of a file or of calls.
#pragma once

#include <string>

#include "client/trade/buy/holding.h"
#include "client/trade/buy/purchase.h"

namespace sanquan::trade {

struct RenewalOptions : PurchaseOptions {
    std::string plan;     // its name or its listing; empty: the latest one, or the only other one
    bool is_due = false;  // the licence is about to end, so it is renewed however fresh it is
};

struct Renewal {
    PurchaseOptions purchase;
    Offer offer;
    std::string order;  // empty unless an earlier run has placed it
};

// A renewal that the buyer has had no use of yet is named again, so a repeated command pays once.
// The holding must have an order to renew. kNoPlanOnSale, kReferenceUsed.
Result<Renewal> plan_renewal(Buyer& buyer, const Holding& holding, const RenewalOptions& options);

}  // namespace sanquan::trade
