#include "client/trade/sell/listing_choice.h"

#include <boost/json/array.hpp>
#include <utility>

#include "client/support/answer.h"

namespace sanquan::trade {
namespace {

constexpr const char* kReplaces = "replaces/";

std::string own_stem(const Sale& sale) { return "sell/" + sale.file.asset + '/'; }
std::string side_stem(const Sale& sale) { return "plan/" + sale.file.asset + '/'; }

bool is_own(const Sale& sale, const SaleListing& listing) {
    return listing.terms.reference().starts_with(own_stem(sale));
}

bool is_live(const SaleListing& listing) {
    return !is_withdrawn_status(listing.status) && listing.status != "LISTING_EXPIRED";
}

Result<std::optional<SaleListing>> load_own_listing(Ledger& ledger, const Sale& sale) {
    SANQUAN_TRY_ASSIGN(const auto ids, load_listing_ids(ledger, own_stem(sale)));
    std::optional<SaleListing> newest;
    for (const auto& entry : ids) {
        if (!ids.contains(kReplaces + entry.second)) {
            SANQUAN_TRY_ASSIGN(auto listing, load_sale_listing(ledger, entry.second));
            if (!newest || listing.created_ms > newest->created_ms) {
                newest = std::move(listing);
            }
        }
    }
    return newest;
}

Result<SaleListing> load_usual_listing(Ledger& ledger, const Sale& sale, const SaleListing& nodes) {
    // An owner cannot read its operator's references, and changes none of its listings.
    if (sale.terms.seller != ledger.member().id ||
        (is_own(sale, nodes) && nodes.id == sale.way.last_listing)) {
        return nodes;
    }
    SANQUAN_TRY_ASSIGN(const auto own, load_own_listing(ledger, sale));
    // A later listing may have replaced the sale's own by hand, but an earlier one, or one with another term, is another plan.
    const bool is_other_plan =
        own && (nodes.created_ms < own->created_ms ||
                nodes.terms.licence_term_ms() != own->terms.licence_term_ms() ||
                nodes.terms.reference().starts_with(side_stem(sale)));
    return own && (is_live(*own) || (is_other_plan && sale.chosen.keeps_to_own)) ? *own : nodes;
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
SaleWay way_to(const SaleListing& listing, bool must_make_way, boost::json::object answer) {
    const bool stays = is_live(listing) && !must_make_way;
    boost::json::array steps;
    for (boost::json::object step : member_objects(answer, "steps")) {
        const std::string name = member_text(step, "step");
        if (name == "withdraw" || name == "unpause") {
            continue;
        }
        if (name == "offer" && (stays || member_text(step, "state") == "done")) {
            step["state"] = stays ? "done" : "ready";
        } else if (name == "approve") {
            const char* state = listing.status == "COMPLIANCE_CHECK" ? "ready" : "done";
            step["state"] = stays ? state : "later";
            step["by"].emplace_array().emplace_back(listing.terms.exchange());
            step["command"] = "sanquan approve";
            step.erase("operation");
        }
        steps.push_back(std::move(step));
    }
    if (stays && listing.status == "PAUSED") {
        steps.push_back(unpause_step(listing));
    }
    answer["steps"] = std::move(steps);
    SaleWay way = read_sale_way(std::move(answer));
    way.listing = stays ? listing.id : "";
    way.on_sale = listing.status == "LISTED";
    way.unsellable = must_make_way ? listing.id : "";
    way.withdrawn = is_withdrawn_status(listing.status) ? listing.id : "";
    return way;
}

// The grant and the split are planned from the sale's terms.
void adopt_unchosen_terms(const wire::CreateListing& listed, Sale& sale) {
    if (!sale.choices.contains("term")) {
        sale.terms.term_ms = listed.licence_term_ms();
    }
    for (const wire::SplitShare& share : listed.split()) {
        if (share.part() == wire::TAX && !sale.choices.contains("tax")) {
            sale.terms.tax = share;
        } else if (share.part() == wire::EXCHANGE_FEE && !sale.choices.contains("fee")) {
            sale.terms.fee = share.basis_points();
        }
    }
}

}  // namespace

Result<std::optional<SaleListing>> load_named_listing(const Session& session, Ledger& ledger,
                                                      Sale& sale) {
    if (!sale.choices.contains("listing")) {
        return std::optional<SaleListing>();
    }
    if (sale.choice("listing").empty()) {
        return fail(Code::kBadRequest, session.say("--listing is empty; see `sanquan market list`",
                                                   "--listing 为空；见 `sanquan market list`"));
    }
    SANQUAN_TRY_ASSIGN(auto successors, load_listing_ids(ledger, own_stem(sale) + kReplaces));
    SANQUAN_TRY_ASSIGN(auto of_side_plans, load_listing_ids(ledger, side_stem(sale) + kReplaces));
    successors.merge(of_side_plans);
    std::string id = sale.choice("listing");
    while (const auto successor = successors.extract(id)) {
        id = successor.mapped();
    }
    SANQUAN_TRY_ASSIGN(auto listing, load_sale_listing(ledger, id));
    if (listing.terms.asset() != sale.file.asset || listing.seller != sale.terms.seller) {
        return fail(Code::kBadRequest,
                    session.say("--listing {0} is not this seller's listing of {1}",
                                "--listing {0} 不是该卖方对 {1} 的挂牌", id, sale.file.asset));
    }
    SANQUAN_TRY_ASSIGN(const auto own, load_own_listing(ledger, sale));
    sale.chosen.is_side_plan = !own || own->id != id;
    adopt_unchosen_terms(listing.terms, sale);
    return std::optional(std::move(listing));
}

Status choose_listing(Ledger& ledger, const std::optional<SaleListing>& named, Sale& sale) {
    sale.listed.reset();
    sale.sealed = {};
    if (named && !is_live(*named)) {
        sale.stop_at({SaleConflict::Kind::kListingEnded, named->id});
    }
    SaleListing nodes;
    if (!sale.present_listing().empty()) {
        SANQUAN_TRY_ASSIGN(nodes, load_sale_listing(ledger, sale.present_listing()));
    } else if (!named) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const SaleListing listing,
                       named ? *named : load_usual_listing(ledger, sale, nodes));
    sale.chosen.keeps_to_own |= is_own(sale, listing);
    sale.chosen.other = listing.id == nodes.id ? "" : nodes.id;
    if (listing.id != nodes.id) {
        sale.way = way_to(listing, is_unsellable(listing, nodes, sale.way), sale.way.answer);
    }
    // The sale's own listing is made anew from the remembered choices, but a named one from its own terms.
    if (named || !sale.way.listing.empty()) {
        sale.way.listing = listing.id;
        sale.listed = listing.terms;
        sale.is_public = listing.is_public;
        sale.sealed.state = listing.sealed;
        // A listing that requires sealing sells nothing until every owner has consented.
        if (listing.terms.sealed_only() && listing.sealed == text(Code::kSealedConsentMissing)) {
            sale.way.on_sale = false;
        }
    }
    return {};
}

bool has_own_listing(const Sale& sale) {
    return sale.listed && sale.listed->reference().starts_with(own_stem(sale));
}

std::string next_listing_reference(const Sale& sale) {
    const std::string& old = sale.present_listing();
    return (sale.chosen.is_side_plan ? side_stem(sale) : own_stem(sale)) +
           (old.empty() ? sale.way.last_listing : kReplaces + old);
}

}  // namespace sanquan::trade
