// Runs a buyer's steps over the real network, with advice that names this program's options and commands.
#pragma once

#include <functional>
#include <string>

#include "client/cli/buy/buyer_flags.h"
#include "client/cli/shell/command.h"
#include "client/trade/buy/buyer.h"

namespace sanquan::cli::buy {

Status run_as_buyer(Context& context, const BuyerFlags& flags,
                    const std::function<Status(trade::Buyer&)>& steps);

// For people, on standard error.
void tell(const Context& context, const std::string& text);
// Asks on a terminal, unless --yes was given; kNotConfirmed.
Status confirm(const Context& context, const BuyerFlags& flags, const std::string& question);

}  // namespace sanquan::cli::buy
