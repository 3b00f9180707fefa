// What `buy` tells a buyer about the next step.
#pragma once

#include <string>

#include "client/cli/buy/purchase.h"

namespace sanquan::cli::buy {

// What the buyer must know before the command signs anything.
std::string acceptance_notice(const Context& context, const PurchaseFlags& flags);

// Where the money is, what happens if the buyer does nothing, and the command that goes on.
std::string order_advice(const Context& context, const PurchaseFlags& flags, const Order& order);

// The complaint's command, its deadline, and the cost of silence.
std::string complaint_advice(const Context& context, const PurchaseFlags& flags,
                             const Order& order);

// The command that accepts an inspected file.
std::string acceptance_advice(const Context& context, const PurchaseFlags& flags);

}  // namespace sanquan::cli::buy
