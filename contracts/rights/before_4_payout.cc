#include "contracts/rights/before_4_payout.h"

#include <algorithm>
#include <map>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/dues.h"

namespace sanquan::contracts {
namespace {

std::string payee_for(const Payout& payout, const std::string& seller) {
    return payout.former.contains(seller) ? std::string() : seller;
}

std::map<std::string, Dues> dues_by_seller(const Payout& payout, const wire::AssetRecord& asset,
                                           std::vector<Stake> stakes, const Context& context,
                                           const ReadView& view) {
    // Owners who charge a price of their own share in a reseller's only when their grant says so.
    const bool owners_sell = payout.sellers.contains("");
    std::erase_if(stakes, [&](const Stake& stake) {
        return owners_sell && !stake.is_source && !(stake.terms && stake.terms->stated());
    });
    std::map<std::string, Dues> by_seller;
    if (payout.sellers.size() > (owners_sell ? 1U : 0U)) {
        const Dues dues = dues_of(view, context, asset, stakes, "");
        for (const std::string& seller : payout.sellers) {
            by_seller[seller] = dues;
            by_seller[seller].erase(seller);
        }
    }
    if (owners_sell || !payout.former.empty()) {
        std::erase_if(stakes, [](const Stake& stake) { return !stake.is_source; });
        const std::string sole_owner =
            asset.owners_size() == 1 ? asset.owners(0).organisation() : "";
        const Dues dues = dues_of(view, context, asset, stakes, sole_owner);
        for (const std::string& seller : payout.sellers) {
            if (payee_for(payout, seller).empty()) {
                by_seller[seller] = dues;
            }
        }
    }
    return by_seller;
}

void add_parts(std::map<std::string, Amount>& paid, Amount price,
               const std::vector<Portion>& portions) {
    const auto parts = divide_price(price, portions);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        Amount& sum = paid[portions[i].payee];
        sum = *sum.plus(parts[i]);  // no more than the payer had
    }
}

}  // namespace

Verdict check_payout_before_4(const Payout& payout, const std::vector<Stake>& stakes,
                              const Context& context, const ReadView& view) {
    // A licence from before the upgrade keeps its price, however small.
    const bool has_terms =
        std::ranges::any_of(stakes, [](const Stake& stake) { return stake.terms != nullptr; });
    const wire::AssetRecord asset = load_asset(view, payout.asset);
    for (const auto& [seller, dues] : dues_by_seller(payout, asset, stakes, context, view)) {
        if (dues.size() > limits::kOwnersMax) {  // BOUND: balances that one payment writes
            return refuse(Code::kNoOwnerShare, {fact("other_owners", dues.size())},
                          {fact("at_most", limits::kOwnersMax)});
        }
        SANQUAN_TRY_PASS(require_payable(dues));
        if (has_terms) {
            SANQUAN_TRY_PASS(require_every_owner_paid(amount_of(payout.price),
                                                      portions_of(view, context, dues, seller)));
        }
    }
    return kPass;
}

PayoutParts payout_parts_before_4(const Payout& payout, const Context& context,
                                  const ReadView& view) {
    const wire::AssetRecord asset = load_asset(view, payout.asset);
    PayoutParts paid;
    for (const auto& [seller, dues] : dues_by_seller(
             payout, asset, stakes_in(view, payout.asset, payout.grant), context, view)) {
        add_parts(paid, amount_of(payout.price),
                  portions_of(view, context, dues, payee_for(payout, seller)));
    }
    if (const auto together = paid.extract("")) {
        std::vector<Portion> owners;
        for (const wire::OwnershipShare& owner : asset.owners()) {
            owners.push_back({owner.organisation(), owner.basis_points(), Portion::Kind::kOwner});
        }
        // The largest owner bears the rounding if another would get nothing, unless that could use up its own part.
        if (together.mapped() >= Amount(owners.size() * owners.size()) &&
            require_every_owner_paid(together.mapped(), owners).refused()) {
            std::ranges::max_element(owners, {}, &Portion::basis_points)->kind =
                Portion::Kind::kSeller;
        }
        add_parts(paid, together.mapped(), owners);
    }
    return paid;
}

}  // namespace sanquan::contracts
