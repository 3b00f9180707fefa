#include "contracts/agreements/legs.h"

#include <map>
#include <set>
#include <string>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/rights/asset_records.h"
#include "ledger/model/weight.h"

namespace sanquan::contracts {
namespace {

using ModesBySeller = std::map<std::string, std::set<wire::AgreementMode>>;

Verdict require_legs(bool fit, const std::string& wanted, const std::string& listing = {}) {
    if (fit) {
        return kPass;
    }
    return refuse(Code::kLegsMismatch,
                  {listing.empty() ? fact("field", "legs") : fact("listing", listing)},
                  {fact("legs", wanted)});
}

Verdict check_leg(const wire::Leg& leg) {
    const bool is_licence = leg.kind() == wire::LICENCE_LEG;
    const bool is_money = leg.kind() == wire::MONEY_LEG;
    const bool is_share = leg.kind() == wire::REVENUE_LEG;
    SANQUAN_TRY_PASS(
        require_legs((is_licence || ((is_money || is_share) && leg.content().empty())) &&
                         is_money == leg.has_price() && is_share == (leg.basis_points() != 0),
                     "a licence, money with a price, or revenue with basis points", leg.listing()));
    if (leg.basis_points() > kBasisPointsWhole) {
        return refuse(Code::kBadShares, {fact("basis_points", std::uint64_t{leg.basis_points()})},
                      {fact("at_most", std::uint64_t{kBasisPointsWhole})});
    }
    if (is_money) {
        return check_price(leg.price());
    }
    return leg.content().empty() ? kPass : check_digest("content", leg.content());
}

Verdict match_payment(const wire::ProposeAgreement& offer, const wire::CreateListing& terms,
                      wire::AgreedLicence& licence) {
    for (const wire::Leg& leg : offer.legs()) {
        if (leg.listing() == licence.listing() && leg.kind() == wire::MONEY_LEG) {
            *licence.mutable_price() = leg.price();
        } else if (leg.listing() == licence.listing() && leg.kind() == wire::REVENUE_LEG) {
            licence.set_revenue_basis_points(leg.basis_points());
        }
    }
    if (!same_price(licence.price(), terms.price())) {
        return refuse(
            Code::kPriceMismatch,
            {fact("listing", licence.listing()), fact("price", price_text(licence.price()))},
            {fact("price", price_text(terms.price()))});
    }
    const bool is_cooperation = terms.mode() == wire::COOPERATION_MODE;
    return require_legs(is_cooperation == (licence.revenue_basis_points() != 0),
                        is_cooperation ? "a revenue leg" : "no revenue leg", licence.listing());
}

Verdict match_modes(const ModesBySeller& modes, wire::AgreementRecord& agreement) {
    std::multiset<wire::AgreementMode> all;
    for (const auto& [seller, offered] : modes) {
        all.insert(offered.begin(), offered.end());
    }
    // Otherwise an operator could give an owner's data away and be paid for it on another leg.
    SANQUAN_TRY_PASS(require_legs(!all.contains(wire::AUTHORISE_MODE) || all.size() == 1,
                                  "nothing in return for an authorisation"));
    SANQUAN_TRY_PASS(require_legs(all.count(wire::EXCHANGE_MODE) != 1,
                                  "an EXCHANGE_MODE licence from each party"));
    // A mixed agreement takes the last of these that it contains.
    for (const auto mode :
         {wire::AUTHORISE_MODE, wire::TRADE_MODE, wire::EXCHANGE_MODE, wire::COOPERATION_MODE}) {
        if (all.contains(mode)) {
            agreement.set_mode(mode);
        }
    }
    return kPass;
}

}  // namespace

Verdict check_legs(const wire::ProposeAgreement& offer) {
    std::map<wire::LegKind, std::set<std::string>> listings;
    for (const wire::Leg& leg : offer.legs()) {
        SANQUAN_TRY_PASS(check_leg(leg));
        auto& of_kind = listings[leg.kind()];
        SANQUAN_TRY_PASS(
            require_legs(of_kind.insert(leg.listing()).second, "each leg once", leg.listing()));
        const std::size_t most = leg.kind() == wire::REVENUE_LEG ? 1 : kAgreementLicencesMax;
        SANQUAN_TRY_PASS(require_legs(
            of_kind.size() <= most,
            "at most " + std::to_string(most) + " of kind " + wire::LegKind_Name(leg.kind())));
    }
    for (const wire::Leg& leg : offer.legs()) {
        SANQUAN_TRY_PASS(require_legs(listings[wire::LICENCE_LEG].contains(leg.listing()),
                                      "a licence leg", leg.listing()));
    }
    return require_legs(!offer.legs().empty(), "a licence leg");
}

Verdict match_legs(const wire::ProposeAgreement& offer, const Context& context,
                   const ReadView& view, wire::AgreementRecord& agreement) {
    ModesBySeller modes;
    for (const wire::Leg& leg : offer.legs()) {
        if (leg.kind() != wire::LICENCE_LEG) {
            continue;
        }
        const auto [listing, verdict] = find_listing(view, leg.listing());
        SANQUAN_TRY_PASS(verdict);
        SANQUAN_TRY_PASS(require_open(view, context, listing));
        SANQUAN_TRY_PASS(require_legs(is_party_to(agreement, listing.seller()),
                                      "listings of the two parties", listing.id()));
        wire::AgreedLicence& licence = *agreement.add_licences();
        licence.set_listing(listing.id());
        licence.set_asset(listing.terms().asset());
        licence.set_seller(listing.seller());
        licence.set_holder(other_party(agreement, listing.seller()));
        licence.set_registered_content(load_asset(view, licence.asset()).content());
        licence.set_content(leg.content().empty() ? licence.registered_content() : leg.content());
        SANQUAN_TRY_PASS(require_legs(!licence.content().empty(),
                                      "a licence leg with the digest of the data", listing.id()));
        SANQUAN_TRY_PASS(match_payment(offer, listing.terms(), licence));
        modes[listing.seller()].insert(listing.terms().mode());
    }
    return match_modes(modes, agreement);
}

}  // namespace sanquan::contracts
