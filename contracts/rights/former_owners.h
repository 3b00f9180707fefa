// What is left to those who no longer own an asset. A seller's income passes to the owners, and an owner that an office
// displaced may still object. The door for ownership writes what is read here. Pure.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/grant_chain.h"

namespace sanquan::contracts {

// Those who granted a link of the chain under an operation right that a seller gave up with its shares, or under a
// delegation of that right. What they would earn belongs to the asset's owners.
std::set<std::string> former_sellers(const ReadView& view, const std::vector<GrantLink>& chain);

// Whether the grantor of `licence` is one of them.
bool has_former_seller(const ReadView& view, std::string_view licence);

// Whether one office alone took the asset from `organisation` before it had keys.
bool was_displaced(const ReadView& view, std::string_view code, const std::string& organisation);

}  // namespace sanquan::contracts
