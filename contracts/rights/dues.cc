#include "contracts/rights/dues.h"

#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_rules.h"

namespace sanquan::contracts {
namespace {

// The best terms among all paths that lead to one asset.
struct Entitlement {
    const Stake* stake = nullptr;
    std::uint64_t stated = 0;
    std::uint64_t by_default = 0;
    std::uint64_t pooled = 0;
};

std::map<std::string, Entitlement> entitlements_by_asset(const std::vector<Stake>& stakes,
                                                         std::uint64_t pool) {
    const auto sharers = static_cast<std::uint64_t>(
        std::ranges::count_if(stakes, [](const Stake& stake) { return !stake.terms; }));
    std::map<std::string, Entitlement> assets;
    for (const Stake& stake : stakes) {
        Entitlement& best = assets[stake.asset];
        best.stake = &stake;
        if (stake.terms) {
            std::uint64_t& share = stake.terms->stated() ? best.stated : best.by_default;
            share = std::max<std::uint64_t>(share, stake.terms->owners_basis_points());
        } else {
            best.pooled = pool / std::max<std::uint64_t>(sharers, 1);
        }
    }
    return assets;
}

std::uint64_t owned_part(std::uint64_t share, const wire::OwnershipShare& owner) {
    return share == 0
               ? 0
               : std::max<std::uint64_t>(share * owner.basis_points() / kBasisPointsWhole, 1);
}

std::uint64_t total_of(const Dues& dues) {
    std::uint64_t total = 0;
    for (const auto& [owner, due] : dues) {
        total += due;
    }
    return total;
}

}  // namespace

Dues dues_of(const ReadView& view, const Context& context, const wire::AssetRecord& asset,
             const std::vector<Stake>& stakes, const std::string& seller) {
    const std::uint64_t pool = parameter(view, context, Parameter::kOwnersShareMin);
    Dues dues;
    Dues defaults;
    for (const auto& [code, best] : entitlements_by_asset(stakes, pool)) {
        for (const wire::OwnershipShare& owner : best.stake->record->owners()) {
            const std::string& id = owner.organisation();
            const std::uint64_t given_up =
                std::max<std::uint64_t>(owned_part(best.by_default, owner), 1);
            if (best.stake->is_source && share_of(asset, id) >= given_up) {
                dues[id] += owned_part(best.stated, owner);
            } else {
                dues[id] += owned_part(std::max(best.stated, best.pooled), owner);
                defaults[id] = std::max(defaults[id], owned_part(best.by_default, owner));
            }
        }
    }
    for (const auto& [owner, share] : defaults) {
        dues[owner] = std::max(dues[owner], share);
    }
    std::erase_if(dues, [&](const auto& due) { return due.first == seller || due.second == 0; });
    return dues;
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
    std::uint64_t share_left =
        std::max(weight_left, parameter(view, context, Parameter::kOwnersShareMin));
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
