// Where an order's money is, and what its parties can still do about it.
#pragma once

#include <string>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// What is left of a deposit, and who gets it when. Each sentence ends its line, here and below.
std::string deposit_text(const Context& context, const api::Deposit& deposit);

// The edition, renewals and refunds, the deposit, the open complaint, the added time and the reader's remedies, as far as the order has any.
std::string order_outlook(const Context& context, const api::OrderAnswer& answer,
                          const std::string& as);

}  // namespace sanquan::cli
