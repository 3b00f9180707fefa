#include "contracts/rights/revenue/dues.h"

#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/revenue/single_share.h"

namespace sanquan::contracts {
namespace {

// The best terms among all paths that lead to one asset.
struct Entitlement {
    const RoyaltySource* source = nullptr;
    std::uint64_t stated = 0;
    bool adds_up = false;  // some grant states its share for each source
    std::uint64_t by_default = 0;
    std::uint64_t pooled = 0;
    std::vector<const RoyaltySource*> with_pact;
};

std::map<std::string, Entitlement> entitlements_by_asset(const ReadView& view,
                                                         const Context& context,
                                                         const std::vector<RoyaltySource>& sources,
                                                         std::uint64_t pool) {
    const auto sharers = static_cast<std::uint64_t>(
        std::ranges::count_if(sources, [](const RoyaltySource& source) { return !source.terms; }));
    const auto is_single = [&](const RoyaltySource& source) {
        return source.is_input && context.has(Change::kEntrusting) &&
               !single_share_basis(view, source.terms->holder(), source.grant).empty();
    };
    std::map<std::string, Entitlement> assets;
    for (const RoyaltySource& source : sources) {
        Entitlement& best = assets[source.asset];
        best.source = &source;
        if (source.promise && source.promise->minority_basis_points() > 0) {
            best.with_pact.push_back(&source);
        }
        if (source.terms) {
            std::uint64_t& share = source.terms->stated() ? best.stated : best.by_default;
            share = std::max<std::uint64_t>(share, source.terms->owners_basis_points());
            best.adds_up = best.adds_up || (source.terms->stated() && !is_single(source));
        } else {
            best.pooled = pool / std::max<std::uint64_t>(sharers, 1);
        }
    }
    return assets;
}

std::uint64_t owned_part(std::uint64_t share, std::uint64_t owned, DuesRounded rounded) {
    const std::uint64_t exact = share * owned;
    const std::uint64_t raised = exact + (rounded == DuesRounded::kUp ? kBasisPointsWhole - 1 : 0);
    return exact == 0 ? 0 : std::max<std::uint64_t>(raised / kBasisPointsWhole, 1);
}

// Shares that the owner has gained since do not count. Otherwise the majority could raise the dues of a grant afterwards.
std::uint64_t part_of_pact(const Entitlement& best, const wire::OwnershipShare& owner,
                           DuesRounded rounded) {
    std::uint64_t part = 0;
    for (const RoyaltySource* source : best.with_pact) {
        const std::uint32_t owned =
            std::min(owner.basis_points(), outvoted_share(*source, owner.organisation()));
        part = std::max(part, owned_part(source->promise->minority_basis_points(), owned, rounded));
    }
    return part;
}

// Raises each co-owner's due to the best rate that the split gives another. The part of an owner of
// several of the assets sets no rate, since the split does not say what it is for. Nor does that of an outvoted
// owner, who may be owed more than the majority.
void level_co_owners(Dues& dues, const std::vector<RoyaltySource>& sources, const Shares& shares,
                     const std::string& seller) {
    std::map<std::string, Shared<wire::AssetRecord>> assets;
    for (const RoyaltySource& source : sources) {
        assets[source.asset] = source.record;
    }
    std::map<std::string, int> holdings;
    for (const auto& [code, asset] : assets) {
        for (const wire::OwnershipShare& owner : asset->owners()) {
            ++holdings[owner.organisation()];
        }
    }
    const auto is_outvoted = [&](const std::string& owner) {
        return std::ranges::any_of(sources, [&](const RoyaltySource& source) {
            return outvoted_share(source, owner) > 0;
        });
    };
    for (const auto& [code, asset] : assets) {
        for (const wire::OwnershipShare& model : asset->owners()) {
            const std::uint64_t part = owner_points(shares, model.organisation());
            if (part == 0 || model.organisation() == seller || holdings[model.organisation()] > 1 ||
                is_outvoted(model.organisation())) {
                continue;
            }
            for (const wire::OwnershipShare& owner : asset->owners()) {
                std::uint64_t& due = dues[owner.organisation()];
                // One basis point of the part may come from rounding.
                due = std::max(due, (part - 1) * owner.basis_points() / model.basis_points());
            }
        }
    }
    dues.erase(seller);
}

Verdict require_dues(const Dues& dues, const Shares& shares, bool by_proportion) {
    for (const auto& [owner, due] : dues) {
        if (const std::uint64_t part = owner_points(shares, owner); part < due) {
            return refuse(Code::kOwnerShareTooLow,
                          {fact("owner", owner), fact("basis_points", part)},
                          {by_proportion ? fact("split", "OWNER parts in proportion to ownership")
                                         : fact("at_least", due)});
        }
    }
    return kPass;
}

}  // namespace

Dues dues_of(const ReadView& view, const Context& context, const wire::AssetRecord& asset,
             const std::vector<RoyaltySource>& sources, const std::string& seller,
             DuesRounded rounded) {
    const std::uint64_t pool = parameter(view, context, Parameter::kOwnersShareMin);
    Dues dues;
    Dues defaults;
    Dues singles;
    for (const auto& [code, best] : entitlements_by_asset(view, context, sources, pool)) {
        for (const wire::OwnershipShare& owner : best.source->record->owners()) {
            const std::string& id = owner.organisation();
            const std::uint64_t owned = owner.basis_points();
            const std::uint64_t by_pact = part_of_pact(best, owner, rounded);
            std::uint64_t stated = std::max(owned_part(best.stated, owned, rounded), by_pact);
            // A majority cannot make an outvoted owner's part count only once.
            if (!best.adds_up && by_pact == 0) {
                stated -= std::min(stated, singles[id]);
                singles[id] += stated;
            }
            const std::uint64_t given_up =
                std::max<std::uint64_t>(owned_part(best.by_default, owned, DuesRounded::kDown), 1);
            const bool is_outvoted =
                !sources.front().is_input && outvoted_share(sources.front(), id) > 0;
            if (best.source->is_input && share_of(asset, id) >= given_up && !is_outvoted) {
                dues[id] += stated;
            } else {
                dues[id] += std::max(stated, owned_part(best.pooled, owned, rounded));
                defaults[id] = std::max(defaults[id], owned_part(best.by_default, owned, rounded));
            }
        }
    }
    for (const auto& [owner, share] : defaults) {
        dues[owner] = std::max(dues[owner], share);
    }
    std::erase_if(dues, [&](const auto& due) { return due.first == seller || due.second == 0; });
    return dues;
}

std::uint64_t total_of(const Dues& dues) {
    std::uint64_t total = 0;
    for (const auto& [owner, due] : dues) {
        total += due;
    }
    return total;
}

Verdict require_dues_met(const Shares& shares, Dues dues, const std::vector<RoyaltySource>& sources,
                         const std::string& seller) {
    SANQUAN_TRY_PASS(require_dues(dues, shares, /*by_proportion=*/false));
    level_co_owners(dues, sources, shares, seller);
    return require_dues(dues, shares, /*by_proportion=*/true);
}

Verdict require_payable(const Dues& dues) {
    const std::uint64_t total = total_of(dues);
    return total <= kBasisPointsWhole
               ? kPass
               : refuse(Code::kSharesExceedPrice, {fact("basis_points_of_other_owners", total)},
                        {fact("at_most", std::uint64_t{kBasisPointsWhole})});
}

std::vector<Portion> portions_of(const ReadView& view, const Context& context, const Dues& dues,
                                 const std::string& seller) {
    std::uint64_t weight_left = total_of(dues);
    std::uint64_t share_left = std::clamp<std::uint64_t>(
        weight_left, parameter(view, context, Parameter::kOwnersShareMin), kBasisPointsWhole);
    std::vector<Portion> portions{{seller, kBasisPointsWhole, Portion::Kind::kSeller}};
    for (const auto& [owner, due] : dues) {
        SANQUAN_ASSERT(weight_left > 0);
        const auto share = static_cast<std::uint32_t>(share_left * due / weight_left);
        share_left -= share;
        weight_left -= due;
        portions.front().basis_points -= share;
        portions.push_back({owner, share, Portion::Kind::kOwner});
    }
    return portions;
}

}  // namespace sanquan::contracts
