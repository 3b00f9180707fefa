// What `buy`, `renew` and a follower ask and say during a purchase, and after one that has failed.
#pragma once

#include <memory>

#include "client/cli/buy/purchase_text.h"
#include "client/cli/shell/command.h"
#include "client/trade/buy/purchase.h"

namespace sanquan::cli::buy {

// The arguments must outlive it.
std::unique_ptr<trade::PurchaseListener> make_purchase_dialogue(Context& context,
                                                                const PurchaseFlags& flags);

// The report's error, with what the buyer can do now.
Status explain_failure(Context& context, trade::Buyer& buyer, const PurchaseFlags& flags,
                       const trade::PurchaseReport& report);

}  // namespace sanquan::cli::buy
