#include "contracts/market/fair_split.h"

#include <algorithm>
#include <map>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/rights/dues.h"

namespace sanquan::contracts {
namespace {

std::uint64_t owner_part(const wire::CreateListing& listing, const std::string& owner) {
    for (const wire::SplitShare& share : listing.split()) {
        if (share.part() == wire::OWNER && share.organisation() == owner) {
            return share.basis_points();
        }
    }
    return 0;
}

// Raises each co-owner's due to the best rate that the split gives another. The part of an owner of
// several of the assets sets no rate, since the split does not say what it is for.
void level_co_owners(Dues& dues, const std::vector<Stake>& stakes,
                     const wire::CreateListing& listing, const std::string& seller) {
    std::map<std::string, Shared<wire::AssetRecord>> assets;
    for (const Stake& stake : stakes) {
        assets[stake.asset] = stake.record;
    }
    std::map<std::string, int> holdings;
    for (const auto& [code, asset] : assets) {
        for (const wire::OwnershipShare& owner : asset->owners()) {
            ++holdings[owner.organisation()];
        }
    }
    for (const auto& [code, asset] : assets) {
        for (const wire::OwnershipShare& model : asset->owners()) {
            const std::uint64_t part = owner_part(listing, model.organisation());
            if (part == 0 || model.organisation() == seller || holdings[model.organisation()] > 1) {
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

Verdict require_dues(const Dues& dues, const wire::CreateListing& listing, bool by_proportion) {
    for (const auto& [owner, due] : dues) {
        if (const std::uint64_t part = owner_part(listing, owner); part < due) {
            return refuse(Code::kOwnerShareTooLow,
                          {fact("owner", owner), fact("basis_points", part)},
                          {by_proportion ? fact("split", "OWNER parts in proportion to ownership")
                                         : fact("at_least", due)});
        }
    }
    return kPass;
}

}  // namespace

std::vector<Portion> split_portions(const Context& context, const wire::CreateListing& listing,
                                    const std::string& seller) {
    std::vector<Portion> portions;
    for (const wire::SplitShare& share : listing.split()) {
        auto kind = Portion::Kind::kFee;
        if (share.organisation() == seller) {
            kind = Portion::Kind::kSeller;
        } else if (share.part() == wire::OWNER && context.has(Change::kOwnShares)) {
            kind = Portion::Kind::kOwner;
        }
        portions.push_back({share.organisation(), share.basis_points(), kind});
    }
    return portions;
}

Verdict check_fair_split(const ReadView& view, const Context& context,
                         const wire::CreateListing& listing, const std::string& seller,
                         const wire::Money& price) {
    if (!context.has(Change::kOwnShares)) {
        return kPass;
    }
    const auto stakes = stakes_in(view, listing.asset(), listing.grant());
    SANQUAN_TRY_PASS(require_least_price(stakes, price));
    if (listing.split().empty()) {
        return kPass;
    }
    Dues dues = dues_of(view, context, *stakes.front().record, stakes, seller);
    SANQUAN_TRY_PASS(require_payable(dues));
    SANQUAN_TRY_PASS(require_dues(dues, listing, /*by_proportion=*/false));
    level_co_owners(dues, stakes, listing, seller);
    SANQUAN_TRY_PASS(require_dues(dues, listing, /*by_proportion=*/true));
    return require_every_owner_paid(amount_of(price), split_portions(context, listing, seller));
}

}  // namespace sanquan::contracts
