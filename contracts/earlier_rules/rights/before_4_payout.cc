#include "contracts/earlier_rules/rights/before_4_payout.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/money/balances.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/revenue/dues.h"
#include "contracts/rights/sources.h"
#include "ledger/base/limits.h"

namespace sanquan::contracts {
namespace {

std::string payee_for(const Payout& payout, const std::string& seller) {
    return payout.former.contains(seller) ? std::string() : seller;
}

std::map<std::string, Dues> dues_by_seller(const Payout& payout, const wire::AssetRecord& asset,
                                           std::vector<RoyaltySource> sources,
                                           const Context& context, const ReadView& view) {
    // If the owners charge their own fee for a use, they get a royalty on a reseller's fee only
    // when their grant states one.
    const bool owners_sell = payout.sellers.contains("");
    std::erase_if(sources, [&](const RoyaltySource& source) {
        return owners_sell && !source.is_input && !(source.terms && source.terms->stated());
    });
    std::map<std::string, Dues> by_seller;
    if (payout.sellers.size() > (owners_sell ? 1U : 0U)) {
        const Dues dues = dues_of(view, context, asset, sources, "");
        for (const std::string& seller : payout.sellers) {
            by_seller[seller] = dues;
            by_seller[seller].erase(seller);
        }
    }
    if (owners_sell || !payout.former.empty()) {
        std::erase_if(sources, [](const RoyaltySource& source) { return !source.is_input; });
        const std::string sole_owner =
            asset.owners_size() == 1 ? asset.owners(0).organisation() : "";
        const Dues dues = dues_of(view, context, asset, sources, sole_owner);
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

using Owners = google::protobuf::RepeatedPtrField<wire::OwnershipShare>;

// Those who own the asset or a source of it and are no payee, in basis points of them all.
Owners other_owners(const std::string& code, const std::set<std::string>& payees,
                    const ReadView& view) {
    auto shares = owners_with_sources(view, code);
    for (const std::string& payee : payees) {
        shares.erase(payee);
    }
    if (payees.contains("")) {
        const wire::AssetRecord asset = load_asset(view, code);
        for (const wire::OwnershipShare& owner : asset.owners()) {
            shares.erase(owner.organisation());
        }
    }
    std::uint64_t sum = 0;
    for (const auto& [organisation, share] : shares) {
        sum += share;
    }
    Owners owners;
    if (sum == 0) {
        return owners;
    }
    auto left = kBasisPointsWhole;
    for (const auto& [organisation, share] : shares) {
        wire::OwnershipShare& owner = *owners.Add();
        owner.set_organisation(organisation);
        owner.set_basis_points(static_cast<std::uint32_t>(share * kBasisPointsWhole / sum));
        left -= owner.basis_points();
    }
    if (left > 0 && !owners.empty()) {
        owners[0].set_basis_points(owners[0].basis_points() + left);
    }
    return owners;
}

// Returns what `others` get of a price. It is rounded up, because uses that cost a few fen each
// would otherwise never pay them anything.
Amount part_of(const Owners& others, Amount price, const Context& context, const ReadView& view) {
    const auto least = parameter(view, context, Parameter::kOwnersShareMin);
    return others.empty() ? Amount() : price.share_rounded_up(static_cast<std::uint32_t>(least));
}

}  // namespace

// BOUND: one payment writes no more balances than this; a listing's split has room for fewer.
Verdict check_other_owners(const std::string& code, const std::set<std::string>& payees,
                           const ReadView& view) {
    const auto others = static_cast<std::uint64_t>(other_owners(code, payees, view).size());
    return others <= limits::kOwnersMax
               ? kPass
               : refuse(Code::kNoOwnerShare, {fact("other_owners", others)},
                        {fact("at_most", std::uint64_t{limits::kOwnersMax})});
}

void pay_with_pooled_share(const Payout& payout, const Context& context, Overlay& overlay) {
    const std::string& currency = payout.price.currency();
    const std::string& code = payout.asset;
    const std::set<std::string>& payees = payout.sellers;
    const Owners others = other_owners(code, payees, overlay);
    const Amount paid = amount_of(payout.price);
    const Amount others_part = part_of(others, paid, context, overlay);
    const Amount payees_part = *paid.minus(others_part);
    for (const std::string& payee : payees) {
        if (payee.empty()) {
            credit_owners(overlay, load_asset(overlay, code).owners(),
                          make_money(currency, payees_part));
        } else {
            credit(overlay, payee, currency, payees_part);
        }
    }
    if (!others.empty()) {
        const auto sum = others_part.times(payees.size());  // no more than is paid
        credit_owners(overlay, others, make_money(currency, *sum));
    }
}

Verdict check_payout_before_4(const Payout& payout, const std::vector<RoyaltySource>& sources,
                              const Context& context, const ReadView& view) {
    // A licence from before the upgrade keeps its price, however small.
    const bool has_terms = std::ranges::any_of(
        sources, [](const RoyaltySource& source) { return source.terms != nullptr; });
    const wire::AssetRecord asset = load_asset(view, payout.asset);
    for (const auto& [seller, dues] : dues_by_seller(payout, asset, sources, context, view)) {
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
             payout, asset, royalty_sources_of(view, payout.asset, payout.grant), context, view)) {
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
