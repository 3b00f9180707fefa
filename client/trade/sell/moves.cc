#include "client/trade/sell/moves.h"

#include <algorithm>
#include <utility>

#include "client/trade/sell/api/route_review.h"
#include "client/trade/sell/entrusting_plan.h"
#include "client/trade/sell/files/desensitising.h"
#include "client/trade/sell/files/sale_inspection.h"
#include "client/trade/sell/files/sealed_offer.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/listing/grant_plan.h"
#include "client/trade/sell/listing/listing_choice.h"
#include "client/trade/sell/listing/listing_plan.h"
#include "client/trade/sell/listing/listing_vat.h"
#include "client/trade/sell/listing/publicity.h"
#include "client/trade/sell/product_sale.h"
#include "client/trade/sell/provision_plan.h"
#include "ledger/model/provision.h"

namespace sanquan::trade {
namespace {

Status require_price_and_term(const Session& session, const Sale& sale, const SaleMoves& moves) {
    const bool lacks_minimum_price = std::ranges::any_of(moves.operations, [](const auto& move) {
        return move.grant_right().has_price_min() &&
               move.grant_right().price_min().currency().empty();
    });
    const bool has_price =
        sale.options.price.is_set || sale.options.call_price.is_set || sale.options.trial.is_set;
    // An owner that extends its operator's grant does not list.
    const bool only_extends = sale.granted && sale.options.extend.is_stated;
    if (!lacks_minimum_price &&
        (sale.listed || only_extends || (has_price && sale.terms.term_ms != 0))) {
        return {};
    }
    return fail(Code::kBadRequest,
                session.say("give --price and --term; see `sanquan sell --help`",
                            "请指定 --price 与 --term；见 `sanquan sell --help`"));
}

// Without a file or an earlier sale, nothing says what the listing would deliver.
Status require_something_to_deliver(const Session& session, const Sale& sale) {
    if (sale.has_file() || sale.is_api() || sale.listed || sale.series.is_live ||
        sale.options.content.is_set || sale.chosen.follows_file_plan) {
        return {};
    }
    return fail(
        Code::kBadRequest,
        session.say("a new listing needs its file, or --api NAME; see `sanquan sell --help`",
                    "新的挂牌须指定文件或 --api 名称；见 `sanquan sell --help`"));
}

bool has_ready_stage(const Sale& sale) {
    return sale.way.is_ready("license") || sale.way.is_ready("aggregate") ||
           sale.way.is_ready("process");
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
            const char* sold = sale.is_api() ? "The data is sold as it was registered."
                                             : "The file is sold as it was registered.";
            skipping.set_reason(sale.is_provided ? "The file is provided as it was registered."
                                                 : sold);
        }
    }
}

void add_withdrawal(const std::string& listing, SaleMoves& moves) {
    wire::ChangeListing& change = *add_move(moves, "withdraw").mutable_change_listing();
    change.set_listing(listing);
    change.set_change(wire::DELIST);
    change.set_reason("A new listing replaces it.");
}

// Whether the exchange has refused these very terms, which a repeated command must not ask for again.
bool repeats_ended_change(const Sale& sale, wire::CreateListing listing) {
    if (!sale.chosen.ended_change) {
        return false;
    }
    const wire::CreateListing& ended = sale.chosen.ended_change->terms;
    listing.set_reference(ended.reference());
    listing.set_grant(ended.grant());
    if (!is_chosen(sale, sale.options.until)) {
        listing.set_valid_until_ms(ended.valid_until_ms());
    }
    return ended.valid_until_ms() > sale.way.time_ms &&
           listing.SerializeAsString() == ended.SerializeAsString();
}

// The old listing sells until the new one is approved. One that waits or cannot sell is withdrawn at once.
void replace_present_listing(const SellingParty& party, const Sale& sale,
                             wire::CreateListing& listing, SaleMoves& moves) {
    const std::string& old = sale.present_listing();
    const ListingChoice& chosen = sale.chosen;
    moves.changed_listing = old;
    if (!party.has_rules_4 || chosen.is_waiting || !sale.way.unsellable.empty()) {
        add_withdrawal(old, moves);
    }
    if (const std::string& replaced = chosen.is_waiting ? chosen.replaces : old;
        party.has_rules_4 && !replaced.empty()) {
        listing.mutable_plan()->set_replaces(replaced);
    }
}

Status add_offer(const Session& session, const SellingParty& party, const Sale& sale,
                 SaleMoves& moves) {
    SANQUAN_TRY_ASSIGN(wire::CreateListing listing, planned_listing(session, sale));
    if ((listing.plan().subscription() && awaits_series_approval(sale)) ||
        awaits_route_review(sale)) {
        return {};
    }
    if (!party.again && repeats_ended_change(sale, listing)) {
        moves.conflict = {SaleConflict::Kind::kChangeEnded,
                          sale.chosen.ended_change.value_or(EndedChange()).listing};
        return {};
    }
    if (!sale.present_listing().empty()) {
        replace_present_listing(party, sale, listing, moves);
    }
    listing.set_valid_until_ms(planned_offer_end_ms(sale, listing.licence_term_ms()));
    listing.set_grant(sale.way.grant);
    listing.set_reference(next_listing_reference(sale));
    *add_move(moves, "offer").mutable_create_listing() = std::move(listing);
    add_new_listings_vat(sale, next_listing_reference(sale), moves);
    if (is_chosen(sale, sale.options.in_shop)) {
        add_move(moves, "public") = public_listing(sale);
    }
    return {};
}

Status add_listing_moves(const Session& session, const SellingParty& party, const Sale& sale,
                         SaleMoves& moves) {
    if (!sale.listed && !sale.way.withdrawn.empty() && !party.again) {
        moves.conflict = {SaleConflict::Kind::kListingEnded, sale.way.withdrawn};
    } else if (sale.listed ? will_replace_listing(session, sale) : sale.way.is_ready("offer")) {
        return add_offer(session, party, sale, moves);
    } else if (sale.listed && sale.options.in_shop.is_stated && !sale.is_public &&
               !sale.has_signed("public")) {
        add_move(moves, "public") = public_listing(sale);
    }
    return {};
}

// The ledger takes an edition only after the asset's stages.
void add_first_edition(const Sale& sale, SaleMoves& moves) {
    if (lacks_first_edition(sale) && !sale.has_signed("edition")) {
        add_move(moves, "edition") = first_edition(sale);
    }
}

// The default share is more than half, so two sources could otherwise make no product.
void add_single_share(const SellingParty& party, const Sale& sale, SaleMoves& moves) {
    if (party.has_rules_6 && sale.terms.seller != party.id && !sale.options.owners_share.is_set &&
        !is_co_owned(sale) && sale.way.grant.empty()) {
        wire::Operation& statement = add_move(moves, "single-share") =
            statement_about("asset/" + sale.file.asset, kSingleShareForm);
        wire::Fact& value = *statement.mutable_make_statement()->add_values();
        value.set_name("party");
        value.set_value(sale.terms.seller);
    }
}

void add_owners_moves(const SellingParty& party, const Sale& sale, SaleMoves& moves) {
    const bool lacks_content = sale.way.is_ready("content") && !sale.fingerprint.empty();
    const bool lacks_officer = sale.way.is_ready("officer");
    if (lacks_content || lacks_officer) {
        auto& amendment =
            *add_move(moves, lacks_content ? "content" : "officer").mutable_amend_asset();
        amendment.set_asset(sale.file.asset);
        amendment.set_content(lacks_content ? sale.fingerprint : Bytes());
        amendment.set_responsible_officer(lacks_officer ? party.id : "");
    }
    if ((sale.way.is_ready("grant") || needs_co_owners_again(sale) || needs_longer_grant(sale)) &&
        !sale.has_signed("grant")) {
        add_single_share(party, sale, moves);
        *add_move(moves, "grant").mutable_grant_right() = planned_grant(party, sale);
    }
    if (sale.way.is_done("process")) {
        add_first_edition(sale, moves);
    }
}

// The owners record the stages themselves, because a provision has no operator.
Status add_providers_moves(const Session& session, const SellingParty& party, const Sale& sale,
                           SaleMoves& moves) {
    add_owners_moves(party, sale, moves);
    if (moves.steps.empty() && has_ready_stage(sale) && !is_entrusted(sale)) {
        add_stages(sale, moves);
    }
    return add_recipients_moves(session, party, sale, moves);
}

void ask_all_owners(const SellingParty& party, const Sale& sale, SaleMoves& moves) {
    if (!moves.steps.empty()) {
        for (const auto& owner : owners_of(sale)) {
            moves.co_owners.insert(owner.first);
        }
        moves.co_owners.erase(party.id);
    }
}

}  // namespace

wire::Operation& add_move(SaleMoves& moves, const std::string& step) {
    moves.steps.push_back(step);
    return moves.operations.emplace_back();
}

Result<SaleMoves> next_moves(const Session& session, const SellingParty& party, const Sale& sale) {
    SaleMoves moves;
    // The offices need the inspection whatever becomes of the sale, and a requirement may wait for it.
    SANQUAN_TRY(add_inspection_moves(sale, moves));
    if (sale.is_provided && moves.steps.empty()) {
        SANQUAN_TRY(add_provision_statement(session, party, sale, moves));
        ask_all_owners(party, sale, moves);
    }
    if (moves.steps.empty() && sale.terms.seller == party.id) {
        SANQUAN_TRY(add_source_renewals(sale, moves));
        ask_all_owners(party, sale, moves);
    }
    // A corrected request may be just what clears the way.
    SANQUAN_TRY(add_desensitising_moves(session, party, sale, moves));
    // Grants and stages cannot be taken back, so none is signed on a way that leads nowhere.
    // Data that cannot be delivered needs them all the same, before it is opened or processed.
    if (moves.conflict || sale.way.leads_nowhere()) {
        return moves;
    }
    SANQUAN_TRY(check_publicity(session, sale));
    // Each owner consents for itself, so this never joins the moves that the co-owners must sign.
    if (auto consent = missing_consent(party, sale)) {
        add_move(moves, "sample") = *std::move(consent);
    }
    add_route_moves(party, sale, moves);
    add_vat_change(session, party, sale, moves);
    SANQUAN_TRY(add_sealed_moves(session, party, sale, moves));
    if (!moves.steps.empty()) {
        return moves;
    }
    const bool revises = will_revise_frequency(sale) && !sale.has_signed("updates");
    if (sale.file.asset.empty()) {
        moves = registration_moves(sale);
    } else if (revises) {
        add_move(moves, "updates") = frequency_revision(sale);
        if (!sale.series.is_live && !sale.series.authority.empty()) {
            moves.co_owners.insert(sale.series.authority);
        }
    } else if (sale.is_provided) {
        SANQUAN_TRY(add_providers_moves(session, party, sale, moves));
    } else if (owners_of(sale).contains(party.id)) {
        add_owners_moves(party, sale, moves);
    }
    ask_all_owners(party, sale, moves);
    if (sale.file.asset.empty() || revises || sale.is_provided) {
        return moves;
    }
    SANQUAN_TRY(require_price_and_term(session, sale, moves));
    if (sale.terms.seller != party.id) {
        return moves;
    }
    SANQUAN_TRY(require_something_to_deliver(session, sale));
    const auto is_ready = [&](const char* step) { return sale.way.is_ready(step); };
    const bool has_grant = !sale.way.grant.empty();
    if (is_ready("grant") ? !moves.steps.empty() : has_grant && has_ready_stage(sale)) {
        add_stages(sale, moves);
        // The owners sign these moves anyway, so co-owners are spared another draft.
        if (is_ready("grant") && !sale.way.is_done("process")) {
            add_first_edition(sale, moves);
        }
    }
    // A listing names its grant, whose id is known only once the grant's transaction is.
    if (moves.steps.empty() && has_grant && !sale.way.is_blocked()) {
        SANQUAN_TRY(add_listing_moves(session, party, sale, moves));
    }
    return moves;
}

}  // namespace sanquan::trade
