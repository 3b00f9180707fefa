// Protects the buyer of a product from losing the product's sources. Pure.
//
// A source's owner "pledges" its grant by selling the product or signing the sale. It may still
// revoke that grant, but the revocation then spares the products that were made under it. The
// postconditions on ownership write the records.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Returns a source's grant and its ancestors. Revocations that spare products are cleared in the
// result.
std::vector<GrantLink> source_chain(const ReadView& view, std::string_view grant);

// Returns the earliest expiry or revocation in such a chain.
std::uint64_t chain_end_ms(const std::vector<GrantLink>& chain);

// Whether `parties` own so much of the asset that the other owners cannot revoke a grant on it.
bool can_pledge(const ReadView& view, const Context& context, const wire::AssetRecord& asset,
                const std::set<std::string>& parties);

// The sellers without those whose shares are so small that the others can sell for them.
std::set<std::string> willing_sellers(const ReadView& view, const Context& context,
                                      const wire::AssetRecord& product,
                                      std::set<std::string> sellers);

// Whether the grant was revoked, but remains valid for products. A party that has not pledged it
// can revoke it again.
bool is_spared(const ReadView& view, std::string_view grant);

// Returns the time of the last change that matters to the asset's buyer and that revision.h does
// not record, or 0. That is a pledge of the asset, a seller's loss of a source, or a new grant
// further down among the sources.
TimeMs last_change_of_sources(const ReadView& view, const std::string& code,
                              const wire::AssetRecord& asset, const std::string& buyer);

// Returns a value that changes with each of those events, and is empty before the first. A pledge
// to `buyer` alone is left out.
Bytes state_of_sources(const ReadView& view, const std::string& code,
                       const wire::AssetRecord& asset, const std::string& buyer);

}  // namespace sanquan::contracts
