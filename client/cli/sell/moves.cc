#include "client/cli/sell/moves.h"

#include <algorithm>

#include "client/cli/queries/steps_text.h"
#include "client/cli/sell/publicity.h"
#include "client/cli/sell/sealed_offer.h"
#include "client/cli/shell/command.h"
#include "client/support/answer.h"
#include "ledger/base/amount.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::uint64_t kSaleDayMs = 86'400'000;
constexpr std::uint64_t kOfferMs = 365 * kSaleDayMs;
// A licence begins when its order is settled, and must end within the seller's grant.
constexpr std::uint64_t kSettlingMs = 60 * kSaleDayMs;

std::string state_of_step(const Sale& sale, std::string_view name) {
    for (const json::object& step : member_objects(sale.way, "steps")) {
        if (member_text(step, "step") == name) {
            return member_text(step, "state");
        }
    }
    return "done";
}

bool is_co_owned(const Sale& sale) {
    const OwnerShares owners = owners_of(sale);
    return owners.size() > 1 && owners.contains(sale.terms.seller);
}

// Whether the co-owners have agreed to new terms since the listing was made.
bool has_newer_grant(const Sale& sale) {
    return sale.listed && is_co_owned(sale) && sale.way.contains("grant") &&
           member_text(sale.way, "grant") != sale.listed->grant();
}

// What an earlier run chose must not undo what the seller has changed by other commands since.
bool is_chosen(const Sale& sale, const char* option) {
    return sale.listed && !has_newer_grant(sale) ? sale.stated.contains(option)
                                                 : sale.choices.contains(option);
}

std::uint32_t co_owners_share(const SaleTerms& terms) {
    return kBasisPointsWhole - terms.fee - terms.tax.basis_points();
}

// A lower price, or another fee or tax, changes what the co-owners agreed to.
bool needs_co_owners_again(const Sale& sale) {
    if (!sale.granted || !is_co_owned(sale)) {
        return false;
    }
    const wire::Money& least = sale.granted->price_min();
    const wire::Money& price = sale.terms.price;
    const auto amount = [](const wire::Money& money) {
        return Amount::decode(money.amount()).value_or(Amount());
    };
    return (is_chosen(sale, "price") && sale.granted->has_price_min() &&
            (price.currency() != least.currency() || amount(price) < amount(least))) ||
           ((is_chosen(sale, "fee") || is_chosen(sale, "tax")) &&
            co_owners_share(sale.terms) != sale.granted->owners_basis_points());
}

wire::Operation& add_move(SaleMoves& moves, const std::string& step) {
    moves.steps.push_back(step);
    return moves.operations.emplace_back();
}

Status require_price_and_term(const Context& context, const Sale& sale, const SaleMoves& moves) {
    const bool sets_least_price = std::ranges::any_of(
        moves.operations, [](const auto& move) { return move.grant_right().has_price_min(); });
    if ((sale.listed && !sets_least_price) ||
        ((sale.choices.contains("price") || sale.choices.contains("call-price")) &&
         sale.terms.term_ms != 0)) {
        return {};
    }
    return fail(Code::kBadRequest,
                context.say("give --price and --term; see `sanquan sell --help`",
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
    const std::uint64_t now_ms = way_time_ms(sale);
    const std::uint64_t latest_ms = member_number(sale.way, "grant_until_ms");
    const std::uint64_t term_ms =
        terms.term_ms == 0 && sale.listed ? sale.listed->licence_term_ms() : terms.term_ms;
    const std::uint64_t offer_ends_ms = terms.until_ms == 0 ? now_ms + kOfferMs : terms.until_ms;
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
    }
}

void add_stages(const Sale& sale, SaleMoves& moves) {
    if (state_of_step(sale, "license") != "done") {
        wire::LicenseAsset& licensing = *add_move(moves, "license").mutable_license_asset();
        licensing.set_asset(sale.file.asset);
        // An owner needs to cite no grant, so it need not wait for the id of the one that it is giving itself.
        licensing.set_grant(member_text(sale.way, "grant"));
    }
    for (const auto& [step, stage] :
         {std::pair{"aggregate", wire::AGGREGATED}, std::pair{"process", wire::PROCESSED}}) {
        if (state_of_step(sale, step) != "done") {
            auto& skipping = *add_move(moves, step).mutable_declare_stage_not_needed();
            skipping.set_asset(sale.file.asset);
            skipping.set_stage(stage);
            skipping.set_reason(sale.is_api() ? "The data is sold as it was registered."
                                              : "The file is sold as it was registered.");
        }
    }
}

void set_split(const Sale& sale, wire::CreateListing& listing) {
    const SaleTerms& terms = sale.terms;
    listing.clear_split();
    std::uint64_t rest = kBasisPointsWhole;
    const auto pay = [&](wire::SplitPart part, const std::string& payee, std::uint64_t points) {
        rest -= std::min(rest, points);
        if (points > 0) {
            wire::SplitShare& share = *listing.add_split();
            share.set_part(part);
            share.set_organisation(payee);
            share.set_basis_points(static_cast<std::uint32_t>(points));
        }
    };
    pay(wire::TAX, terms.tax.organisation(), terms.tax.basis_points());
    pay(wire::EXCHANGE_FEE, listing.exchange(), terms.fee);
    OwnerShares dues;
    const json::object& known = member_object(sale.way, "dues");
    for (const auto& due : known) {
        dues[std::string(due.key())] = member_number(known, due.key());
    }
    // The node cannot know the share in a grant that is still to be signed.
    if (is_co_owned(sale) && (!sale.way.contains("grant") || needs_co_owners_again(sale))) {
        for (const auto& [owner, share] : owners_of(sale)) {
            dues[owner] = share * co_owners_share(terms) / kBasisPointsWhole;
        }
        dues.erase(terms.seller);
    }
    for (const auto& [owner, due] : dues) {
        pay(wire::OWNER, owner, due);
    }
    pay(owners_of(sale).contains(terms.seller) ? wire::OWNER : wire::OPERATOR, terms.seller, rest);
    std::stable_sort(listing.mutable_split()->begin(), listing.mutable_split()->end(),
                     [](const auto& a, const auto& b) { return a.part() < b.part(); });
}

void set_uses(std::uint64_t uses, wire::CreateListing& listing) {
    auto& constraints = *listing.mutable_constraints();
    const auto is_count = [](const auto& one) { return one.left_operand() == "count"; };
    constraints.erase(std::remove_if(constraints.begin(), constraints.end(), is_count),
                      constraints.end());
    if (uses > 0) {
        wire::Constraint& count = *constraints.Add();
        count.set_left_operand("count");
        count.set_operator_("lteq");
        count.add_right_operand(std::to_string(uses));
    }
}

void set_calls(const Sale& sale, wire::CreateListing& listing) {
    const wire::CallOffer& chosen = sale.terms.calls;
    const bool is_new = !listing.has_calls();
    wire::CallOffer& offer = *listing.mutable_calls();
    if (is_new || is_chosen(sale, "route")) {
        *offer.mutable_routes() = chosen.routes();
    }
    if (is_new || is_chosen(sale, "window")) {
        offer.set_window(chosen.window());
    }
    if (is_chosen(sale, "call-price")) {
        *offer.mutable_price() = chosen.price();
        offer.set_per_calls(chosen.per_calls());
    }
    listing.set_mode(listing.has_price() ? wire::TRADE_MODE : wire::AUTHORISE_MODE);
    if (!listing.has_price()) {
        listing.clear_split();
    } else if (listing.split().empty()) {
        set_split(sale, listing);
    }
}

Status choose_exchange(const Context& context, const Sale& sale, wire::CreateListing& listing) {
    const json::value* known = sale.way.if_contains("exchanges");
    if (!listing.exchange().empty() || known == nullptr) {
        return {};
    }
    if (!known->is_array() || known->get_array().size() != 1 || !known->at(0).is_string()) {
        return fail(Code::kBadRequest,
                    context.say("choose the exchange with --exchange; see `sanquan org list`",
                                "请用 --exchange 指定交易中心；见 `sanquan org list`"));
    }
    listing.set_exchange(std::string(known->at(0).get_string()));
    return {};
}

Status add_offer(const Context& context, const Sale& sale, SaleMoves& moves) {
    SANQUAN_TRY_ASSIGN(wire::CreateListing listing, planned_listing(context, sale));
    const std::uint64_t now_ms = way_time_ms(sale);
    const std::uint64_t grant_ends_ms = member_number(sale.way, "grant_until_ms");
    const std::uint64_t spare_ms =
        grant_ends_ms - std::min(grant_ends_ms, now_ms + listing.licence_term_ms());
    listing.set_valid_until_ms(
        sale.terms.until_ms != 0
            ? sale.terms.until_ms
            : now_ms + std::min(kOfferMs, spare_ms - std::min(spare_ms / 2, kSettlingMs)));
    listing.set_grant(member_text(sale.way, "grant"));
    // The ledger takes a reference once, so two runs that saw the same last listing cannot both add one.
    listing.set_reference("sell/" + sale.file.asset + '/' +
                          member_text(member_object(sale.way, "last_listing"), "id"));
    *add_move(moves, "offer").mutable_create_listing() = std::move(listing);
    if (is_chosen(sale, "public")) {
        add_move(moves, "public") = public_listing(sale);
    }
    return {};
}

void add_withdrawal(const std::string& listing, SaleMoves& moves) {
    wire::ChangeListing& change = *add_move(moves, "withdraw").mutable_change_listing();
    change.set_listing(listing);
    change.set_change(wire::DELIST);
    change.set_reason("A new listing replaces it.");
}

// The listing that the node says must make way.
std::string listing_to_withdraw(const Sale& sale) {
    for (const json::object& step : member_objects(sale.way, "steps")) {
        if (member_text(step, "step") == "withdraw") {
            return member_text(member_object(member_object(step, "operation"), "change_listing"),
                               "listing");
        }
    }
    return {};
}

Status add_listing_moves(const Context& context, const SellingParty& party, const Sale& sale,
                         SaleMoves& moves) {
    const json::object& last = member_object(sale.way, "last_listing");
    if (sale.listed) {
        SANQUAN_TRY_ASSIGN(const auto planned, planned_listing(context, sale));
        if (planned.SerializeAsString() == sale.listed->SerializeAsString()) {
            if (sale.stated.contains("public") && !sale.is_public &&
                std::ranges::count(sale.signed_steps, "public") == 0) {
                add_move(moves, "public") = public_listing(sale);
            }
            return {};
        }
        add_withdrawal(member_text(sale.way, "listing"), moves);
        return add_offer(context, sale, moves);
    }
    const std::string status = member_text(last, "status");
    if ((status == "DELISTED" || status == "LISTING_REVOKED") && !party.again) {
        return fail(Code::kSaleEnded,
                    context.say("listing {0} has ended; see `sanquan asset history {1} --as {2}`",
                                "挂牌 {0} 已终止；见 `sanquan asset history {1} --as {2}`",
                                member_text(last, "id"), sale.file.asset, party.as));
    }
    if (state_of_step(sale, "offer") != "ready") {
        return {};
    }
    if (const std::string old = listing_to_withdraw(sale); !old.empty()) {
        add_withdrawal(old, moves);
    }
    return add_offer(context, sale, moves);
}

void add_owners_moves(const SellingParty& party, const Sale& sale, SaleMoves& moves) {
    const bool lacks_content = state_of_step(sale, "content") == "ready";
    const bool lacks_officer = state_of_step(sale, "officer") == "ready";
    if (lacks_content || lacks_officer) {
        auto& amendment =
            *add_move(moves, lacks_content ? "content" : "officer").mutable_amend_asset();
        amendment.set_asset(sale.file.asset);
        amendment.set_content(lacks_content ? sale.fingerprint : Bytes());
        amendment.set_responsible_officer(lacks_officer ? party.id : "");
    }
    if ((state_of_step(sale, "grant") == "ready" || needs_co_owners_again(sale)) &&
        std::ranges::count(sale.signed_steps, "grant") == 0) {
        add_grant(party, sale, moves);
    }
}

}  // namespace

OwnerShares named_owners(const Sale& sale) {
    OwnerShares owners;
    for (const wire::OwnershipShare& share : sale.registration.owners()) {
        owners[share.organisation()] = share.basis_points();
    }
    return owners;
}

OwnerShares owners_of(const Sale& sale) {
    OwnerShares owners;
    for (const auto& share : member_objects(member_object(sale.way, "asset"), "owners")) {
        owners[member_text(share, "organisation")] = member_number(share, "basis_points");
    }
    return sale.way.empty() ? named_owners(sale) : owners;
}

std::uint64_t way_time_ms(const Sale& sale) {
    return member_number(member_object(sale.way, "stamp"), "time_ms");
}

std::string binding_grant(const SellingParty& party, const Sale& sale) {
    if (sale.terms.seller != party.id) {
        return sale.listed ? sale.listed->grant() : member_text(sale.way, "grant");
    }
    return is_co_owned(sale) ? member_text(sale.way, "grant") : "";
}

Result<wire::CreateListing> planned_listing(const Context& context, const Sale& sale) {
    const SaleTerms& terms = sale.terms;
    wire::CreateListing listing = sale.listed.value_or(wire::CreateListing());
    if (!sale.listed) {
        listing.set_asset(sale.file.asset);
        listing.set_mode(wire::TRADE_MODE);
        listing.add_actions(wire::USE);
    }
    if (is_chosen(sale, "price")) {
        *listing.mutable_price() = terms.price;
    }
    if (is_chosen(sale, "term")) {
        listing.set_licence_term_ms(terms.term_ms);
    }
    if (is_chosen(sale, "until")) {
        listing.set_valid_until_ms(terms.until_ms);
    }
    if (is_chosen(sale, "purpose")) {
        listing.mutable_purposes()->Assign(terms.purposes.begin(), terms.purposes.end());
    }
    if (is_chosen(sale, "uses")) {
        set_uses(terms.uses, listing);
    }
    if (is_chosen(sale, "exchange")) {
        listing.set_exchange(terms.exchange);
    }
    SANQUAN_TRY(choose_exchange(context, sale, listing));
    if (!sale.listed || is_chosen(sale, "fee") || is_chosen(sale, "tax") ||
        is_chosen(sale, "exchange")) {
        set_split(sale, listing);
    }
    if (sale.is_api()) {
        set_calls(sale, listing);
    }
    return listing;
}

bool is_blocked(const Sale& sale) {
    return std::ranges::any_of(member_objects(sale.way, "steps"), [](const json::object& step) {
        return member_text(step, "state") == "blocked";
    });
}

Result<SaleMoves> next_moves(const Context& context, const SellingParty& party, const Sale& sale) {
    SaleMoves moves;
    // Grants and stages cannot be taken back, so none is signed on a way that leads nowhere.
    // Data that cannot be delivered needs them all the same, before it is opened or processed.
    if (std::ranges::any_of(member_objects(sale.way, "steps"), stops_sale)) {
        return moves;
    }
    SANQUAN_TRY(check_publicity(context, sale));
    // Each owner consents for itself, so this never joins the moves that the co-owners must sign.
    if (auto consent = missing_consent(party, sale)) {
        add_move(moves, "sample") = *std::move(consent);
    }
    SANQUAN_TRY(add_sealed_moves(context, party, sale, moves));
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
    SANQUAN_TRY(require_price_and_term(context, sale, moves));
    if (sale.terms.seller != party.id) {
        return moves;
    }
    const auto is_ready = [&](const char* step) { return state_of_step(sale, step) == "ready"; };
    const bool has_grant = sale.way.contains("grant");
    if (is_ready("grant")
            ? !moves.steps.empty()
            : has_grant && (is_ready("license") || is_ready("aggregate") || is_ready("process"))) {
        add_stages(sale, moves);
    }
    // A listing names its grant, whose id is known only once the grant's transaction is.
    if (moves.steps.empty() && has_grant && !is_blocked(sale)) {
        SANQUAN_TRY(add_listing_moves(context, party, sale, moves));
    }
    return moves;
}

}  // namespace sanquan::cli
