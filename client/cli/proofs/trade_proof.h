// Says what a trade voucher shows.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/cli/shell/command.h"
#include "ledger/proof/trade_voucher.h"

namespace sanquan::cli {

// These use nothing but the voucher, and their text is safe for a terminal.
std::string trade_sentence(const Context& context, const VerifiedTrade& trade);
// The ids and the payments, one on each line.
std::string trade_details(const Context& context, const VerifiedTrade& trade);
// A line on what no voucher of a trade proves.
std::string trade_limits(const Context& context);
boost::json::object trade_json(const Context& context, const VerifiedTrade& trade);

}  // namespace sanquan::cli
