// The share and the least price that owners fix in a grant. They follow the grant into every
// delegation and product, and dues.h turns them into money. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// An asset whose data is being sold.
struct Stake {
    std::string asset;
    Shared<wire::AssetRecord> record;
    bool is_source = false;
    Shared<wire::RevenueTermsRecord> terms;  // null for a grant of rules version 1
    std::string grant = {};
    Shared<wire::PromiseRecord> promise = {};  // read only for an asset with several owners
};

// What `owner` held when the others made the stake's grant without it; 0 if it was not outvoted.
std::uint32_t outvoted_share(const Stake& stake, const std::string& owner);

// The stakes in a sale of `asset` under `grant`: the asset itself and its sources of every depth.
// An empty `grant` means that the owners sell, which leaves only the sources.
std::vector<Stake> stakes_in(const ReadView& view, const std::string& asset,
                             const std::string& grant);

// Whether a least price was agreed, and `price` is lower or in another currency.
bool undercuts(const wire::Money& price, const wire::Money& agreed);

// kBelowLeastPrice, also for another currency or no price at all.
Verdict require_least_price(const std::vector<Stake>& stakes, const wire::Money& price);

// For a grant outside an order: its own terms are valid, and a licence asks for every least price
// above it. kRevenueTermsInvalid, kOwnerShareTooLow, kBelowLeastPrice, kGrantLowersTerms.
Verdict check_revenue_terms(const wire::GrantRight& grant, const Context& context,
                            const ReadView& view);

// Stores the terms of the new grant `id`, if it can earn money.
void write_revenue_terms(const wire::GrantRight& grant, const std::string& id,
                         const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
