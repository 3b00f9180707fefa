// Finds the servers from which the new owner of an asset can download its file. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// Returns the organisations whose delivery service may send the file to `owner`, the likeliest
// first: the latest seller, the operator that offers the asset, and whoever registered it. The list
// is empty unless `owner` owns enough to license the data to itself. Otherwise a tiny share would
// be a cheap substitute for a licence.
std::vector<std::string> servers_for_owner(const ReadView& view, const Context& context,
                                           const std::string& code, const std::string& owner);

}  // namespace sanquan::contracts
