// Where the buyer of an asset finds its file. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// Those who run a delivery service and may hand the file of a sold asset to `owner`, the likeliest first: its latest
// seller, the operator that offers it, and whoever registered it. Empty unless `owner` could license the data to itself
// anyway, because a token share must not replace a licence.
std::vector<std::string> servers_for_owner(const ReadView& view, const Context& context,
                                           const std::string& code, const std::string& owner);

}  // namespace sanquan::contracts
