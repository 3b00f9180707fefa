// Where the uses of a licence count, and who sells them. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/rights/grant_chain.h"

namespace sanquan::contracts {

// The kind under which the references of uses are unique.
inline constexpr ByteView kUseReference = "use";

// The grants at which a use counts: up to a licence that an order paid for. Its uses were taken from
// what it rests on when it was delivered, and lie within what that allows, so that no seller uses up
// what it sold.
std::vector<GrantLink> counting_links(const ReadView& view, std::vector<GrantLink> chain);

// The uses that were counted at this link.
std::uint64_t uses_at(const ReadView& view, const GrantLink& link);

// The owners of the day are paid under an owner's grant, so the largest of them replaces a grantor who has sold.
std::string seller_of_use(const ReadView& view, const wire::GrantRecord& grant);

const std::string& largest_owner(const wire::AssetRecord& asset);

}  // namespace sanquan::contracts
