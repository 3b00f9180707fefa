#include "client/trade/sell/listing/listing_plan.h"

#include <algorithm>
#include <string>
#include <utility>

#include "client/trade/sell/api/api_sale.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/listing/tariff.h"
#include "ledger/base/amount.h"

namespace sanquan::trade {
namespace {

// Whether the co-owners have agreed to new terms since the listing was made.
bool has_newer_grant(const Sale& sale) {
    return sale.listed && is_co_owned(sale) && !sale.way.grant.empty() &&
           sale.way.grant != sale.listed->grant();
}

void set_split(const Sale& sale, wire::CreateListing& listing) {
    const SaleTerms& terms = sale.terms;
    listing.clear_split();
    // Without a fee or a tax, the ledger divides the price of calls by itself.
    if (sale.is_api() && !listing.has_price() && co_owners_share(terms) == kBasisPointsWhole) {
        return;
    }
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
    OwnerShares dues = sale.way.dues;
    // The node cannot know the share in a grant that is still to be signed.
    if (is_co_owned(sale) && (sale.way.grant.empty() || needs_co_owners_again(sale))) {
        for (const auto& [owner, share] : owners_of(sale)) {
            dues[owner] =
                (share * co_owners_share(terms) + (terms.rounds_up ? kBasisPointsWhole - 1 : 0)) /
                kBasisPointsWhole;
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
    if (is_new || is_chosen(sale, sale.options.route)) {
        *offer.mutable_routes() = chosen.routes();
    }
    if (is_new || is_chosen(sale, sale.options.window)) {
        offer.set_window(chosen.window());
    }
    if (is_chosen(sale, sale.options.call_price)) {
        *offer.mutable_price() = chosen.price();
        offer.set_per_calls(chosen.per_calls());
    }
}

// A licence with a price is a trade, and a trade needs a split.
void set_mode(const Sale& sale, wire::CreateListing& listing) {
    listing.set_mode(listing.has_price() ? wire::TRADE_MODE : wire::AUTHORISE_MODE);
    if (listing.has_price() && listing.split().empty()) {
        set_split(sale, listing);
    }
}

// Only one file could be sealed, and a count of uses would punish whoever follows the series.
bool can_be_subscription(const Sale& sale, const wire::CreateListing& listing) {
    const auto is_metered = [](const wire::Constraint& one) {
        return one.left_operand() == "count" || one.left_operand() == "payAmount";
    };
    return is_series(sale) && !listing.has_calls() && !listing.sealed_only() &&
           !is_chosen(sale, sale.options.sealed) && sale.sealed.state != text(Code::kOk) &&
           std::ranges::none_of(listing.constraints(), is_metered);
}

void set_plan(const Sale& sale, wire::CreateListing& listing) {
    wire::Plan plan = listing.plan();
    if (is_chosen(sale, sale.options.plan)) {
        plan.set_name(sale.options.plan.text);
    }
    if (is_chosen(sale, sale.options.trial)) {
        plan.set_trial(true);
    }
    // Another plan that sells single editions stays so, until the seller asks for more.
    const bool asks_for_editions =
        !sale.listed || sale.options.history.is_stated ||
        (sale.chosen.is_side_plan ? sale.options.updates.is_stated : sale.options.updates.is_set);
    if (asks_for_editions && can_be_subscription(sale, listing)) {
        plan.set_subscription(true);
    }
    if (plan.subscription() && is_chosen(sale, sale.options.history)) {
        plan.set_history_ms(sale.terms.history_ms);
    }
    listing.clear_plan();
    if (plan.ByteSizeLong() > 0) {
        *listing.mutable_plan() = std::move(plan);
    }
    if (listing.plan().trial() && !listing.has_price() && !listing.calls().has_price()) {
        listing.set_mode(wire::AUTHORISE_MODE);
        listing.clear_split();
    }
}

// A repeated "+365d" is a little later each time, which is no reason to list anew.
bool repeats_end(const Sale& sale) {
    const std::uint64_t until_ms = sale.terms.until_ms;
    const std::uint64_t left_ms = until_ms - std::min(until_ms, sale.way.time_ms);
    return sale.listed && sale.options.until.text.starts_with('+') &&
           until_ms >= sale.listed->valid_until_ms() &&
           until_ms - sale.listed->valid_until_ms() < std::min(kSaleDayMs, left_ms / 100);
}

void set_end(const Sale& sale, wire::CreateListing& listing) {
    if (is_chosen(sale, sale.options.until) && !repeats_end(sale)) {
        listing.set_valid_until_ms(sale.terms.until_ms);
    }
    if (!sale.listed || !sale.options.extend.is_stated) {
        return;
    }
    const std::uint64_t end_ms = planned_offer_end_ms(sale, listing.licence_term_ms());
    const std::uint64_t left_ms = end_ms - std::min(end_ms, sale.way.time_ms);
    if (end_ms > listing.valid_until_ms() + std::min(kLeastExtensionMs, left_ms / 4)) {
        listing.set_valid_until_ms(end_ms);
    }
    // Renewals end within the listing's own grant, so it must move to the newer one.
    listing.set_grant(needs_longer_grant(sale) ? "" : sale.way.grant);
}

Status choose_exchange(const Session& session, const Sale& sale, wire::CreateListing& listing) {
    const auto known = sale.way.answer.exchanges();
    if (!listing.exchange().empty() || !sale.way.answer.has_exchanges()) {
        return {};
    }
    if (known.size() != 1) {
        return fail(Code::kBadRequest,
                    session.say("choose the exchange with --exchange; see `sanquan org list`",
                                "请用 --exchange 指定交易中心；见 `sanquan org list`"));
    }
    listing.set_exchange(known.front());
    return {};
}

// A source's owner may have raised its share since the listing. The seller bears that, and the fee and tax stay.
void raise_sources_shares(const Sale& sale, wire::CreateListing& listing) {
    auto& split = *listing.mutable_split();
    const auto own = std::ranges::find(split, wire::OPERATOR, &wire::SplitShare::part);
    for (wire::SplitShare& share : split) {
        const auto due = sale.way.dues.find(share.organisation());
        if (own == split.end() || share.part() != wire::OWNER || due == sale.way.dues.end() ||
            due->second <= share.basis_points()) {
            continue;
        }
        const auto rise = static_cast<std::uint32_t>(due->second - share.basis_points());
        if (rise < own->basis_points()) {
            own->set_basis_points(own->basis_points() - rise);
            share.set_basis_points(share.basis_points() + rise);
        }
    }
}

}  // namespace

bool is_chosen(const Sale& sale, const SaleOption& option) {
    return sale.listed && !has_newer_grant(sale) ? option.is_stated : option.is_set;
}

std::uint32_t co_owners_share(const SaleTerms& terms) {
    return kBasisPointsWhole - terms.fee - terms.tax.basis_points();
}

bool is_free_trial(const Sale& sale) {
    return sale.listed ? sale.listed->plan().trial() && !sale.listed->has_price() &&
                             !is_chosen(sale, sale.options.price)
                       : sale.options.trial.is_set && !sale.options.price.is_set;
}

bool needs_co_owners_again(const Sale& sale) {
    if (!sale.granted || !is_co_owned(sale)) {
        return false;
    }
    if (is_chosen(sale, sale.options.call_price) && sale.minimum_call_price &&
        undercuts(sale.terms.calls, *sale.minimum_call_price)) {
        return true;
    }
    if (!sale.listed && is_free_trial(sale) && sale.granted->has_price_min()) {
        return true;
    }
    const wire::Money& least = sale.granted->price_min();
    const wire::Money& price = sale.terms.price;
    const auto amount = [](const wire::Money& money) {
        return Amount::decode(money.amount()).value_or(Amount());
    };
    return (is_chosen(sale, sale.options.price) && sale.granted->has_price_min() &&
            (price.currency() != least.currency() || amount(price) < amount(least))) ||
           ((is_chosen(sale, sale.options.fee) || is_chosen(sale, sale.options.tax)) &&
            co_owners_share(sale.terms) != sale.granted->owners_basis_points());
}

Result<wire::CreateListing> planned_listing(const Session& session, const Sale& sale) {
    const SaleTerms& terms = sale.terms;
    wire::CreateListing listing = sale.listed.value_or(wire::CreateListing());
    if (!sale.listed) {
        listing.set_asset(sale.file.asset);
        listing.set_mode(wire::TRADE_MODE);
        listing.add_actions(wire::USE);
    }
    if (is_chosen(sale, sale.options.price)) {
        *listing.mutable_price() = terms.price;
    }
    if (is_chosen(sale, sale.options.term)) {
        listing.set_licence_term_ms(terms.term_ms);
    }
    set_end(sale, listing);
    if (is_chosen(sale, sale.options.purpose)) {
        listing.mutable_purposes()->Assign(terms.purposes.begin(), terms.purposes.end());
    }
    if (is_chosen(sale, sale.options.uses)) {
        set_uses(terms.uses, listing);
    }
    if (is_chosen(sale, sale.options.sealed_only)) {
        listing.set_sealed_only(sale.options.sealed_only.text == "yes");
    }
    if (is_chosen(sale, sale.options.exchange)) {
        listing.set_exchange(terms.exchange);
    }
    SANQUAN_TRY(choose_exchange(session, sale, listing));
    if (!sale.listed || is_chosen(sale, sale.options.fee) || is_chosen(sale, sale.options.tax) ||
        is_chosen(sale, sale.options.exchange) || (terms.renews_fee && listing.split().empty())) {
        set_split(sale, listing);
    } else if (terms.renews_fee) {
        set_fee(terms.fee, terms.seller, listing);
    }
    if (sale.way.asset.derived() && !sale.way.unsellable.empty()) {
        raise_sources_shares(sale, listing);
    }
    if (sale.is_api()) {
        set_calls(sale, listing);
    }
    if (sale.is_api() || is_chosen(sale, sale.options.price)) {
        set_mode(sale, listing);
    }
    set_plan(sale, listing);
    return listing;
}

bool will_replace_listing(const Session& session, const Sale& sale) {
    const auto planned = planned_listing(session, sale);
    return planned && sale.listed &&
           (!sale.way.unsellable.empty() ||
            planned->SerializeAsString() != sale.listed->SerializeAsString());
}

std::uint64_t planned_offer_end_ms(const Sale& sale, std::uint64_t term_ms) {
    if (is_chosen(sale, sale.options.until)) {
        return sale.terms.until_ms;
    }
    const std::uint64_t now_ms = sale.way.time_ms;
    const std::uint64_t grant_ends_ms = planned_grant_end_ms(sale);
    const std::uint64_t spare_ms = grant_ends_ms - std::min(grant_ends_ms, now_ms + term_ms);
    const std::uint64_t usual_ms =
        now_ms + std::min(kOfferMs, spare_ms - std::min(spare_ms / 2, kSettlingMs));
    const std::uint64_t present_ms = sale.listed ? sale.listed->valid_until_ms() : 0;
    if (present_ms <= now_ms || present_ms > now_ms + spare_ms) {
        return usual_ms;
    }
    return sale.options.extend.is_stated ? std::max(present_ms, usual_ms) : present_ms;
}

}  // namespace sanquan::trade
