#include "client/trade/sell/listing/listing_choice.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <utility>
#include <vector>

#include "client/support/shell_word.h"
#include "client/trade/sell/listing/grant_plan.h"
#include "client/trade/sell/sale_note.h"

namespace sanquan::trade {
namespace {

bool is_own(const Sale& sale, const SaleListing& listing) {
    return listing.terms.reference().starts_with(own_stem(sale.file.asset));
}

bool is_further(const Sale& sale, const SaleListing& listing) {
    return listing.terms.reference().starts_with(side_stem(sale.file.asset));
}

// The node has judged only its own choice. A listing under the same grant shares that one's fault.
bool is_unsellable(const SaleListing& listing, const SaleListing& nodes, const SaleWay& way) {
    const bool shares_fault =
        !way.unsellable.empty() && listing.terms.grant() == nodes.terms.grant();
    return is_live(listing) && (shares_fault || listing.blocked_by == text(Code::kGrantRevoked));
}

boost::json::object unpause_step(const SaleListing& listing) {
    boost::json::object step{
        {"step", "unpause"},
        {"state", "ready"},
        {"role", "seller"},
        {"title", {{"en", "Paused listing"}, {"zh", "恢复挂牌"}}},
        {"sentence",
         {{"en", "The seller resumes the paused listing."}, {"zh", "卖方恢复已暂停的挂牌。"}}},
        {"command", "sanquan market change --listing " + listing.id + " --change UNPAUSE"}};
    step["by"].emplace_array().emplace_back(listing.seller);
    return step;
}

// The node's last steps are those of another listing, so the status of this one replaces them.
SaleWay way_to(const SaleListing& listing, bool must_make_way, const api::AssetSteps& answer) {
    const bool stays = is_live(listing) && !must_make_way;
    boost::json::array steps;
    for (const auto& nodes : answer.steps()) {
        const std::string name = nodes.step();
        boost::json::object step = nodes.json();
        if (name == "withdraw" || name == "unpause") {
            continue;
        }
        if (name == "offer" && (stays || nodes.state() == api::SaleStepState::kDone)) {
            step["state"] = stays ? "done" : "ready";
        } else if (name == "approve") {
            const char* state =
                listing.status == word_of(api::ListingStatus::kComplianceCheck) ? "ready" : "done";
            step["state"] = stays ? state : "later";
            step["by"].emplace_array().emplace_back(listing.terms.exchange());
            step["command"] = "sanquan approve";
            step.erase("operation");
        }
        steps.push_back(std::move(step));
    }
    if (stays && listing.status == word_of(api::ListingStatus::kPaused)) {
        steps.push_back(unpause_step(listing));
    }
    SaleWay way = read_sale_way(with_steps(answer, std::move(steps)));
    way.listing = stays ? listing.id : "";
    way.on_sale = listing.status == word_of(api::ListingStatus::kListed);
    way.unsellable = must_make_way ? listing.id : "";
    way.withdrawn = is_withdrawn_status(listing.status) ? listing.id : "";
    return way;
}

// The way to a listing that does not exist yet, although the node has found another.
SaleWay way_beside(SaleListing other, const api::AssetSteps& answer) {
    other.status = "LISTING_EXPIRED";
    return way_to(other, /*must_make_way=*/false, answer);
}

// The grant and the split are planned from the sale's terms.
void adopt_unchosen_split(const wire::CreateListing& listed, Sale& sale) {
    if (!sale.options.tax.is_set) {
        sale.terms.tax.Clear();
    }
    if (!sale.options.fee.is_set) {
        sale.terms.fee = 0;
    }
    for (const wire::SplitShare& share : listed.split()) {
        if (share.part() == wire::TAX && !sale.options.tax.is_set) {
            sale.terms.tax = share;
        } else if (share.part() == wire::EXCHANGE_FEE && !sale.options.fee.is_set) {
            sale.terms.fee = share.basis_points();
        }
    }
}

// A further plan is sold at the same exchange and for the same purposes, unless the user says otherwise.
void follow_model(const wire::CreateListing& model, Sale& sale) {
    adopt_unchosen_split(model, sale);
    sale.chosen.follows_file_plan = !model.has_calls();
    if (sale.options.exchange.set_default(model.exchange())) {
        sale.terms.exchange = model.exchange();
        sale.options.exchange.is_inherited = true;
    }
    if (!model.purposes().empty() && !sale.options.purpose.is_set) {
        sale.terms.purposes.assign(model.purposes().begin(), model.purposes().end());
        for (const std::string& purpose : model.purposes()) {
            sale.options.purpose.append(purpose);
        }
        sale.options.purpose.is_inherited = true;
    }
}

}  // namespace

Status ListingChooser::take_named(SaleListing listing) {
    SANQUAN_TRY_ASSIGN(const auto own, listings_.load_own());
    sale_.chosen.is_side_plan = !own || own->id != listing.id;
    if (sale_.chosen.is_side_plan) {
        for (const auto member : kSaleOptions) {
            if (SaleOption& option = sale_.options.*member; option.is_inherited) {
                option.clear();
            }
        }
    }
    if (!sale_.options.term.is_set) {
        sale_.terms.term_ms = listing.terms.licence_term_ms();
    }
    adopt_unchosen_split(listing.terms, sale_);
    named_ = std::move(listing);
    return {};
}

Status ListingChooser::find_by_id(const Session& session) {
    if (sale_.options.listing.text.empty()) {
        return fail(Code::kBadRequest, session.say("--listing is empty; see `sanquan market list`",
                                                   "--listing 为空；见 `sanquan market list`"));
    }
    SANQUAN_TRY_ASSIGN(auto listing, listings_.load_latest(sale_.options.listing.text));
    if (listing.terms.asset() != sale_.file.asset || listing.seller != sale_.terms.seller) {
        return fail(
            Code::kBadRequest,
            session.say("--listing {0} is not this seller's listing of {1}",
                        "--listing {0} 不是该卖方对 {1} 的挂牌", listing.id, sale_.file.asset));
    }
    return take_named(std::move(listing));
}

Status ListingChooser::find_by_plan(bool starts_again) {
    const auto has_name = [&](const SaleListing& one) {
        return one.terms.plan().name() == sale_.options.plan.text;
    };
    const auto is_live_namesake = [&](const auto& one) { return has_name(one) && is_live(one); };
    SANQUAN_TRY_ASSIGN(auto plans, listings_.load_plans({}));
    if (std::ranges::none_of(plans, is_live_namesake)) {
        SANQUAN_TRY_ASSIGN(const auto others, market_.load_listings_of(sale_.file.asset));
        SANQUAN_TRY_ASSIGN(plans, listings_.load_plans(others));
    }
    std::ranges::stable_partition(plans, is_live);
    SANQUAN_TRY_ASSIGN(const auto own, listings_.load_own());
    const auto found = std::ranges::find_if(plans, has_name);
    if (found != plans.end() && !(starts_again && is_withdrawn_status(found->status))) {
        return take_named(*found);
    }
    const bool is_own_name = own && has_name(*own);
    is_new_plan_ = !is_own_name && (sale_.is_further_plan || found != plans.end() ||
                                    (own && states_an_offer(sale_)));
    sale_.chosen.is_side_plan = is_new_plan_;
    if (is_new_plan_) {
        SANQUAN_TRY_ASSIGN(sale_.chosen.new_reference, listings_.load_new_plan_reference());
        if (own) {
            follow_model(own->terms, sale_);
        }
    }
    return {};
}

Status ListingChooser::find_named(const Session& session, bool starts_again) {
    if (sale_.options.listing.is_set) {
        return find_by_id(session);
    }
    // A waiting run forgets what it has stated, but not which plan it is about.
    const bool names_plan = sale_.options.plan.is_stated || sale_.chosen.is_side_plan;
    return names_plan && sale_.options.plan.is_set && sale_.terms.seller == ledger_.member().id
               ? find_by_plan(starts_again)
               : Status();
}

// Empty if the sale needs a listing of its own.
Result<std::optional<SaleListing>> ListingChooser::load_usual(
    const std::optional<SaleListing>& nodes) {
    // An owner cannot read its operator's references, and changes none of its listings.
    if (sale_.terms.seller != ledger_.member().id || !sale_.way.is_done("process") ||
        (nodes && is_own(sale_, *nodes) && nodes->id == sale_.way.last_listing)) {
        return nodes;
    }
    SANQUAN_TRY_ASSIGN(auto own, listings_.load_own());
    if (own) {
        sale_.chosen.new_reference = own_stem(sale_.file.asset) + own->id;
    }
    // The node looks at only a part of a long history, so it may have missed a listing that is on sale.
    if (own &&
        (is_live(*own) || (!is_withdrawn_status(own->status) && asks_for_later_end(sale_)))) {
        return own;
    }
    if (!nodes) {
        return nodes;
    }
    // A later listing may have replaced the sale's own by hand, but an earlier one, or one with another term, is another plan.
    const bool is_other_plan =
        own && (nodes->created_ms < own->created_ms ||
                nodes->terms.licence_term_ms() != own->terms.licence_term_ms() ||
                is_further(sale_, *nodes));
    if (is_other_plan && sale_.chosen.keeps_to_own) {
        return own;
    }
    SANQUAN_TRY_ASSIGN(const bool has_further_plan, listings_.has_further_plan());
    const bool has_other_name =
        sale_.options.plan.is_set && sale_.options.plan.text != nodes->terms.plan().name();
    if (!own && sale_.options.term.is_set &&
        (has_other_name ||
         (has_further_plan && is_further(sale_, *nodes) && !sale_.options.term.is_stated))) {
        return std::optional<SaleListing>();
    }
    is_stand_in_ = true;
    SANQUAN_TRY_ASSIGN(auto latest, listings_.load_latest(nodes->id));
    return std::optional(std::move(latest));
}

Status ListingChooser::take(const SaleListing& listing, const SaleListing& nodes) {
    ListingChoice& chosen = sale_.chosen;
    // An expired listing gives its terms to the one that continues it.
    const bool is_continued = listing.status == "LISTING_EXPIRED" &&
                              (asks_for_later_end(sale_) || sale_.options.plan.is_stated);
    if (named_ && !is_live(listing) && !is_continued) {
        sale_.stop_at({SaleConflict::Kind::kListingEnded, listing.id});
    }
    chosen.keeps_to_own |= is_own(sale_, listing);
    chosen.other = listing.id == nodes.id || listing.replaces == nodes.id ? "" : nodes.id;
    if (listing.id != nodes.id) {
        sale_.way = way_to(listing, is_continued || is_unsellable(listing, nodes, sale_.way),
                           sale_.way.answer);
    }
    // The sale's own listing is made anew from the remembered choices, but a named one from its own terms.
    if (named_ || is_continued || !sale_.way.listing.empty() ||
        (!sale_.way.unsellable.empty() && !sale_.options.term.is_set)) {
        sale_.way.listing = listing.id;
        sale_.listed = listing.terms;
        sale_.listed_vat = listing.vat;
        sale_.is_public = listing.is_public;
        sale_.sealed.state = listing.sealed;
        // A listing that requires sealing sells nothing until every owner has consented.
        if (listing.terms.sealed_only() && listing.sealed == text(Code::kSealedConsentMissing)) {
            sale_.way.on_sale = false;
        }
    }
    sale_.series.is_read |= !listing.is_of_series;
    chosen.ended_change = listing.ended_change;
    chosen.is_waiting = listing.status == word_of(api::ListingStatus::kComplianceCheck);
    if (chosen.is_waiting && !listing.replaces.empty()) {
        SANQUAN_TRY_ASSIGN(const auto earlier, load_sale_listing(ledger_, listing.replaces));
        chosen.replaces = earlier.successor.empty() ? earlier.id : earlier.successor;
        chosen.old_terms_sell = earlier.status == word_of(api::ListingStatus::kListed);
    }
    return {};
}

Status ListingChooser::choose() {
    ListingChoice& chosen = sale_.chosen;
    sale_.listed.reset();
    sale_.sealed = {};
    chosen.other = chosen.replaces = "";
    chosen.is_waiting = chosen.old_terms_sell = false;
    chosen.ended_change.reset();
    std::optional<SaleListing> nodes;
    if (!sale_.present_listing().empty()) {
        SANQUAN_TRY_ASSIGN(nodes, load_sale_listing(ledger_, sale_.present_listing()));
    }
    SANQUAN_TRY_ASSIGN(const auto listing, named_ || is_new_plan_ ? named_ : load_usual(nodes));
    if (listing) {
        return take(*listing, nodes.value_or(SaleListing()));
    }
    if (nodes) {
        sale_.way = way_beside(*nodes, sale_.way.answer);
        chosen.other = nodes->id;
    } else if (is_new_plan_) {
        sale_.way.withdrawn.clear();
    }
    return {};
}

Status ListingChooser::require_one_meaning() {
    if (!is_stand_in_) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto others, market_.load_listings_of(sale_.file.asset));
    SANQUAN_TRY_ASSIGN(auto plans, listings_.load_plans(others));
    std::erase_if(plans, [](const SaleListing& one) { return !is_live(one); });
    if (plans.size() > 1) {
        std::string options;
        for (const SaleListing& one : plans) {
            const std::string& name = one.terms.plan().name();
            options +=
                "\n " + (name.empty() ? flag_with("listing", one.id) : flag_with("plan", name));
        }
        sale_.stop_at({SaleConflict::Kind::kWhichPlan, options});
    }
    return {};
}

bool has_own_listing(const Sale& sale) {
    const std::string& asset = sale.file.asset;
    return sale.listed && sale.listed->reference().starts_with(
                              sale.chosen.is_side_plan ? side_stem(asset) : own_stem(asset));
}

std::string next_listing_reference(const Sale& sale) {
    const ListingChoice& chosen = sale.chosen;
    const std::string stem =
        chosen.is_side_plan ? side_stem(sale.file.asset) : own_stem(sale.file.asset);
    if (const std::string& old = sale.present_listing(); !old.empty()) {
        return replacing_reference(stem, chosen.ended_change ? chosen.ended_change->listing : old);
    }
    return chosen.new_reference.empty() ? stem + sale.way.last_listing : chosen.new_reference;
}

}  // namespace sanquan::trade
