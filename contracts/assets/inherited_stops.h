// The offices' stops that reach an asset from elsewhere: from its sellers, their hosts, its sources or the same content. Pure.
//
// Whoever has a right in the asset appeals such a stop under the stop's name, followed by the asset's code.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// The names of the freezes, suspensions and revocations that would reach the asset, whether or not they are in force.
std::set<std::string> stops_that_would_reach(const ReadView& view, const Context& context,
                                             const std::string& code);

// Whether the stop of that name, which is in force, reaches the asset from elsewhere. The asset exists, here and above.
bool is_inherited_by(const ReadView& view, const Context& context, std::string_view name,
                     const std::string& code);

}  // namespace sanquan::contracts
