// Turns the links of the seller's service into routes that a buyer can call. Stateless; any thread.
//
// `asked_target` is what the service was asked for. Relative links count from it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "client/seller/calls/served_api.h"

namespace sanquan::seller {

// /ROUTE/VALUE?QUERY, or a public link as it is. Nothing if it leads to no route that is sold.
std::optional<std::string> buyers_link(const ServedApi& api, std::string_view asked_target,
                                       std::string_view link);

// The target with its final slash added or dropped, if the link asks for just that.
std::optional<std::string> target_with_other_slash(std::string_view asked_target,
                                                   std::string_view link);

// Whether the text holds the service's address, also percent-encoded.
bool shows_address(const ServedApi& api, std::string_view text);

// The JSON text with its links changed, and `base` before the absolute ones. Nothing if no byte changes. It stops early once the
// text is too long for an answer.
std::optional<std::string> with_buyers_links(const ServedApi& api, std::string_view asked_target,
                                             std::string_view json, std::string_view base);

}  // namespace sanquan::seller
