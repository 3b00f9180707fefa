// The royalty rate and the minimum price that owners set in a grant. They also bind every grant
// that is delegated from it, and every product made under it. dues.h computes each owner's royalty
// from them. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// An asset whose owners earn a royalty from a sale: the asset that is sold, or one of its sources.
struct RoyaltySource {
    std::string asset;
    Shared<wire::AssetRecord> record;
    bool is_input = false;                   // false for the asset that is sold
    Shared<wire::RevenueTermsRecord> terms;  // null for a grant of rules version 1
    std::string grant = {};
    Shared<wire::PromiseRecord> promise = {};  // read only for an asset with several owners
};

// Returns the basis points that `owner` held when the other owners made the grant without it, or 0
// if it was not outvoted.
std::uint32_t outvoted_share(const RoyaltySource& source, const std::string& owner);

// Returns the royalty sources of a sale of `asset` under `grant`: first the asset itself, then its
// sources at every depth. An empty `grant` means that the owners sell, so the asset itself is left
// out.
std::vector<RoyaltySource> royalty_sources_of(const ReadView& view, const std::string& asset,
                                              const std::string& grant);

// Whether a minimum price was agreed, and `price` is lower or in another currency.
bool undercuts(const wire::Money& price, const wire::Money& agreed);

// Refuses with kBelowLeastPrice if `price` is below a source's minimum, is in another currency than
// that minimum, or is missing.
Verdict require_minimum_price(const std::vector<RoyaltySource>& sources, const wire::Money& price);

// Checks the terms of a grant that is made without an order. A licence must charge, for each use,
// at least every minimum price that it inherits. The codes are kRevenueTermsInvalid,
// kOwnerShareTooLow, kBelowLeastPrice and kGrantLowersTerms.
Verdict check_revenue_terms(const wire::GrantRight& grant, const Context& context,
                            const ReadView& view);

// Stores the terms of the new grant `id`, if it can earn money.
void write_revenue_terms(const wire::GrantRight& grant, const std::string& id,
                         const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
