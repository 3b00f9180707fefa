// Finds the grants whose use counters rise when a licence is used, and the seller of that use.
// Pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/rights/grants/grant_chain.h"

namespace sanquan::contracts {

// The kind under which the references of uses are unique.
inline constexpr ByteView kUseReference = "use";

// Returns the links of `chain` that count a use. They end at the first licence that came from an
// order. All its uses were charged to its ancestors at the delivery, so that a seller cannot use up
// what it has sold.
std::vector<GrantLink> counting_links(const ReadView& view, std::vector<GrantLink> chain);

// The uses that were counted at this link.
std::uint64_t uses_at(const ReadView& view, const GrantLink& link);

// Returns the grantor, or whoever has taken over its subscription. If an owner made the grant and
// has since sold its shares, returns the largest present owner.
std::string seller_of_use(const ReadView& view, const wire::GrantRecord& grant);

const std::string& largest_owner(const wire::AssetRecord& asset);

}  // namespace sanquan::contracts
