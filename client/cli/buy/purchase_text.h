// What `buy` tells a buyer about the next step.
#pragma once

#include <string>

#include "client/cli/buy/offer.h"

namespace sanquan::cli::buy {

// What the buyer must know before the command signs anything.
std::string acceptance_notice(const Context& context, const PurchaseFlags& flags);

// Where the money is, what happens if the buyer does nothing, and the command that goes on.
std::string order_advice(Context& context, const PurchaseFlags& flags, const Order& order);

// The complaint's command, its deadline, and the cost of silence.
std::string complaint_advice(Context& context, const PurchaseFlags& flags, const Order& order);

// The command that accepts an inspected file.
std::string acceptance_advice(const Context& context, const PurchaseFlags& flags,
                              const Order& order);

// What the buyer has, and how to buy again on purpose.
std::string already_bought_advice(const Context& context, const PurchaseFlags& flags,
                                  const OwnPurchase& own);

bool can_complain(Context& context, const Order& order);
// For a delivered order whose time to complain has ended.
std::string too_late_advice(const Context& context, const ReceiveFlags& flags, const Order& order);

}  // namespace sanquan::cli::buy
