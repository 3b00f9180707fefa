// Answers two questions about an asset's former owners. One that sold its shares no longer earns
// from the licences that it granted: the present owners do. One that an office removed may still
// object. The postconditions on ownership write the records. Pure.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/grants/grant_chain.h"

namespace sanquan::contracts {

// Returns the grantors in `chain` whose income now goes to the asset's owners. They acted under an
// operation right that its holder gave up when it sold its shares, or under a delegation of that
// right.
std::set<std::string> former_sellers(const ReadView& view, const std::vector<GrantLink>& chain);

// Whether the grantor of `licence` is one of them.
bool has_former_seller(const ReadView& view, std::string_view licence);

// Whether one office alone took the asset from `organisation` before it had keys.
bool was_displaced(const ReadView& view, std::string_view code, const std::string& organisation);

}  // namespace sanquan::contracts
