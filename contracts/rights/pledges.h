// What the buyer of a product can rely on in its sources. Whoever sold the product or signed the sale has pledged them:
// it may still revoke a source grant, but the products that rest on that grant go on. The door for ownership writes what is
// read here. Pure.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/grant_chain.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// A source grant and all that it rests on, as products see them: without the revocations that spare them.
std::vector<GrantLink> source_chain(const ReadView& view, std::string_view grant);

// When the first link of such a chain ends, by its own term or by one of the others.
std::uint64_t chain_end_ms(const std::vector<GrantLink>& chain);

// Whether `parties` own so much of the asset that the other owners cannot revoke a grant on it.
bool can_pledge(const ReadView& view, const Context& context, const wire::AssetRecord& asset,
                const std::set<std::string>& parties);

// The sellers without those whose shares are so small that the others can sell for them.
std::set<std::string> willing_sellers(const ReadView& view, const Context& context,
                                      const wire::AssetRecord& product,
                                      std::set<std::string> sellers);

// Whether the grant was revoked and still serves products. Whoever has not pledged it can revoke it once more.
bool is_spared(const ReadView& view, std::string_view grant);

// The last change that concerns the buyer of an asset but stands in another record than the asset's revision: a pledge of
// the asset, a seller's loss of a source, or a new grant deeper down. 0 if there is none.
TimeMs last_change_of_sources(const ReadView& view, const std::string& code,
                              const wire::AssetRecord& asset, const std::string& buyer);

// Changes with the same events; empty while none has happened. A pledge to `buyer` alone is left out.
Bytes state_of_sources(const ReadView& view, const std::string& code,
                       const wire::AssetRecord& asset, const std::string& buyer);

}  // namespace sanquan::contracts
