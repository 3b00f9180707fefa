#include "client/trade/sell/moves.h"

#include <algorithm>

#include "client/trade/sell/listing_choice.h"
#include "client/trade/sell/listing_plan.h"
#include "client/trade/sell/publicity.h"
#include "client/trade/sell/sealed_offer.h"

namespace sanquan::trade {
namespace {

wire::Operation& add_move(SaleMoves& moves, const std::string& step) {
    moves.steps.push_back(step);
    return moves.operations.emplace_back();
}

Status require_price_and_term(const Session& session, const Sale& sale, const SaleMoves& moves) {
    const bool sets_least_price = std::ranges::any_of(
        moves.operations, [](const auto& move) { return move.grant_right().has_price_min(); });
    if ((sale.listed && !sets_least_price) ||
        ((sale.choices.contains("price") || sale.choices.contains("call-price")) &&
         sale.terms.term_ms != 0)) {
        return {};
    }
    return fail(Code::kBadRequest,
                session.say("give --price and --term; see `sanquan sell --help`",
                            "请指定 --price 与 --term；见 `sanquan sell --help`"));
}

void add_grant(const SellingParty& party, const Sale& sale, SaleMoves& moves) {
    const SaleTerms& terms = sale.terms;
    wire::GrantRight& grant = *add_move(moves, "grant").mutable_grant_right();
    grant.set_asset(sale.file.asset);
    grant.set_holder(terms.seller);
    grant.set_right(wire::OPERATION_MANAGEMENT);
    for (const auto action :
         {wire::AGGREGATE, wire::PROCESS, wire::LIST, wire::PRICE, wire::SUBLICENSE}) {
        grant.add_actions(action);
    }
    const std::uint64_t now_ms = sale.way.time_ms;
    const std::uint64_t latest_ms = sale.way.grant_until_ms;
    const std::uint64_t term_ms =
        terms.term_ms == 0 && sale.listed ? sale.listed->licence_term_ms() : terms.term_ms;
    const std::uint64_t offer_ends_ms =
        std::max(terms.until_ms == 0 ? now_ms + kOfferMs : terms.until_ms,
                 sale.listed && !is_chosen(sale, "until") ? sale.listed->valid_until_ms() : 0);
    // The ledger counts the longest term from the start, which is a little earlier than the node assumed.
    grant.set_valid_from_ms(now_ms);
    grant.set_valid_until_ms(std::min(latest_ms - std::min(latest_ms - now_ms, kSaleDayMs) / 100,
                                      offer_ends_ms + std::min(term_ms, latest_ms) + kSettlingMs));
    if (terms.seller != party.id || is_co_owned(sale)) {
        grant.set_owners_basis_points(terms.seller == party.id ? co_owners_share(terms)
                                                               : terms.owners_share);
        // Calls alone have a free licence, which a least price would forbid.
        if (!sale.is_api() || sale.choices.contains("price")) {
            *grant.mutable_price_min() = terms.price;
        }
        const wire::CallOffer least = terms.calls.has_price()
                                          ? terms.calls
                                          : sale.least_call_price.value_or(wire::CallOffer());
        if (party.has_rules_4 && least.has_price()) {
            *grant.mutable_call_price_min() = least.price();
            grant.set_per_calls(least.per_calls());
        }
    }
}

void add_stages(const Sale& sale, SaleMoves& moves) {
    if (!sale.way.is_done("license")) {
        wire::LicenseAsset& licensing = *add_move(moves, "license").mutable_license_asset();
        licensing.set_asset(sale.file.asset);
        // An owner needs to cite no grant, so it need not wait for the id of the one that it is giving itself.
        licensing.set_grant(sale.way.grant);
    }
    for (const auto& [step, stage] :
         {std::pair{"aggregate", wire::AGGREGATED}, std::pair{"process", wire::PROCESSED}}) {
        if (!sale.way.is_done(step)) {
            auto& skipping = *add_move(moves, step).mutable_declare_stage_not_needed();
            skipping.set_asset(sale.file.asset);
            skipping.set_stage(stage);
            skipping.set_reason(sale.is_api() ? "The data is sold as it was registered."
                                              : "The file is sold as it was registered.");
        }
    }
}

void add_withdrawal(const std::string& listing, SaleMoves& moves) {
    wire::ChangeListing& change = *add_move(moves, "withdraw").mutable_change_listing();
    change.set_listing(listing);
    change.set_change(wire::DELIST);
    change.set_reason("A new listing replaces it.");
    moves.changed_listing = listing;
}

Status add_offer(const Session& session, const Sale& sale, SaleMoves& moves) {
    SANQUAN_TRY_ASSIGN(wire::CreateListing listing, planned_listing(session, sale));
    if (const std::string& old = sale.present_listing(); !old.empty()) {
        add_withdrawal(old, moves);
    }
    listing.set_valid_until_ms(planned_offer_end_ms(sale, listing.licence_term_ms()));
    listing.set_grant(sale.way.grant);
    listing.set_reference(next_listing_reference(sale));
    *add_move(moves, "offer").mutable_create_listing() = std::move(listing);
    if (is_chosen(sale, "public")) {
        add_move(moves, "public") = public_listing(sale);
    }
    return {};
}

Status add_listing_moves(const Session& session, const SellingParty& party, const Sale& sale,
                         SaleMoves& moves) {
    if (!sale.listed && !sale.way.withdrawn.empty() && !party.again) {
        moves.conflict = {SaleConflict::Kind::kListingEnded, sale.way.withdrawn};
    } else if (sale.listed ? will_replace_listing(session, sale) : sale.way.is_ready("offer")) {
        return add_offer(session, sale, moves);
    } else if (sale.listed && sale.stated.contains("public") && !sale.is_public &&
               !sale.has_signed("public")) {
        add_move(moves, "public") = public_listing(sale);
    }
    return {};
}

void add_owners_moves(const SellingParty& party, const Sale& sale, SaleMoves& moves) {
    const bool lacks_content = sale.way.is_ready("content");
    const bool lacks_officer = sale.way.is_ready("officer");
    if (lacks_content || lacks_officer) {
        auto& amendment =
            *add_move(moves, lacks_content ? "content" : "officer").mutable_amend_asset();
        amendment.set_asset(sale.file.asset);
        amendment.set_content(lacks_content ? sale.fingerprint : Bytes());
        amendment.set_responsible_officer(lacks_officer ? party.id : "");
    }
    if ((sale.way.is_ready("grant") || needs_co_owners_again(sale)) && !sale.has_signed("grant")) {
        add_grant(party, sale, moves);
    }
}

}  // namespace

Result<SaleMoves> next_moves(const Session& session, const SellingParty& party, const Sale& sale) {
    SaleMoves moves;
    // Grants and stages cannot be taken back, so none is signed on a way that leads nowhere.
    // Data that cannot be delivered needs them all the same, before it is opened or processed.
    if (sale.way.leads_nowhere()) {
        return moves;
    }
    SANQUAN_TRY(check_publicity(session, sale));
    // Each owner consents for itself, so this never joins the moves that the co-owners must sign.
    if (auto consent = missing_consent(party, sale)) {
        add_move(moves, "sample") = *std::move(consent);
    }
    SANQUAN_TRY(add_sealed_moves(session, party, sale, moves));
    if (!moves.steps.empty()) {
        return moves;
    }
    const OwnerShares owners = owners_of(sale);
    if (sale.file.asset.empty()) {
        *add_move(moves, "register").mutable_register_asset() = sale.registration;
    } else if (owners.contains(party.id)) {
        add_owners_moves(party, sale, moves);
    }
    if (!moves.steps.empty()) {
        for (const auto& owner : owners) {
            moves.co_owners.insert(owner.first);
        }
        moves.co_owners.erase(party.id);
    }
    if (sale.file.asset.empty()) {
        return moves;
    }
    SANQUAN_TRY(require_price_and_term(session, sale, moves));
    if (sale.terms.seller != party.id) {
        return moves;
    }
    const auto is_ready = [&](const char* step) { return sale.way.is_ready(step); };
    const bool has_grant = !sale.way.grant.empty();
    if (is_ready("grant")
            ? !moves.steps.empty()
            : has_grant && (is_ready("license") || is_ready("aggregate") || is_ready("process"))) {
        add_stages(sale, moves);
    }
    // A listing names its grant, whose id is known only once the grant's transaction is.
    if (moves.steps.empty() && has_grant && !sale.way.is_blocked()) {
        SANQUAN_TRY(add_listing_moves(session, party, sale, moves));
    }
    return moves;
}

}  // namespace sanquan::trade
