// What a listing that sells calls costs, and the command that buys them. `listing` is the API's JSON.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli::buy {

inline bool sells_calls(const boost::json::object& listing) { return listing.contains("calls"); }

// The calls that one licence allows, if it counts them.
std::optional<std::uint64_t> counted_calls(const boost::json::object& listing);

// "CNY 0.002 a call", "CNY 50.00 for 1000 calls".
std::string calls_price_words(const Context& context, const boost::json::object& listing);

// The command that calls the listing's first route.
std::string call_command(const Context& context, const boost::json::object& listing,
                         const std::string& as);

}  // namespace sanquan::cli::buy
