// The price of a package or an entry fee, which stays in escrow as a deposit: complaining about its rest, and getting that back.
#pragma once

#include <string>

#include "client/trade/buy/order.h"

namespace sanquan::trade {

// The order that is `named`, or the one with this reference on the named listing. No reference means the one in use.
Result<Order> load_call_order(Buyer& buyer, const std::string& named, std::string reference);

struct CallComplaint {
    std::string listing;  // with the reference, as for load_call_order()
    std::string reference;
    std::string reason;
};

// It also ends this profile's meter, because a refund waits for the seller's last claim. It can be repeated.
// kOrderUnknown, kNoDeposit, or the ledger's refusal.
Result<Order> complain_about_calls(Buyer& buyer, const CallComplaint& complaint);

// Settles the order's deposit if that returns money or lets calls go on. The result is the order as it is then.
Result<Order> take_back_deposit(Buyer& buyer, const std::string& id);

}  // namespace sanquan::trade
