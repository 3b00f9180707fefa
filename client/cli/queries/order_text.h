// Where an order's money is, and what its parties can still do about it. `answer` comes from /v1/market/orders/{id}.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// What is left of a deposit, and who gets it when. Each sentence ends its line, here and below.
std::string deposit_text(const Context& context, const boost::json::object& deposit);

// The edition, renewals and refunds, the deposit, the open complaint, the added time and the reader's remedies, as far as the order has any.
std::string order_outlook(const Context& context, const boost::json::object& answer,
                          const std::string& as);

}  // namespace sanquan::cli
