// Enters in the minutes each order's signed terms, its steps and its money.
#include <algorithm>

#include "tests/referee/judge/minutes.h"

namespace sanquan::referee {
namespace {

constexpr std::size_t kPanelSeats = 3;

Deal& enter_deal(Minutes& minutes, const Event& event, const wire::CreateListing& terms) {
    Deal& deal = minutes.deals[event.receipt.subject];
    deal.id = event.receipt.subject;
    deal.terms = std::make_shared<wire::CreateListing>(terms);
    deal.price = money_in(event.act.operation);
    deal.frequency = minutes.assets.at(terms.asset()).frequency;
    deal.frequency.holidays = minutes.holidays;
    deal.promises = minutes.promises_behind(terms.asset(), terms.grant());
    deal.placed = deal.span_from = event.time;
    deal.promised = deal.term();

    return deal;
}

void enter_order(Minutes& minutes, const Event& event) {
    const auto& order = event.act.operation.place_order();
    const Act& listing = *minutes.origins.at(order.listing());
    Deal& deal = enter_deal(minutes, event, listing.operation.create_listing());
    deal.buyer = event.act.sender;
    deal.seller = deal.server = listing.sender;
    deal.follows = order.renews();
    deal.content = order.sealed_content();
    deal.is_sealed = !deal.content.empty();
    deal.accept_by = static_cast<Ms>(order.acceptance_deadline_ms());
    if (const auto before = minutes.deals.find(order.renews());
        before != minutes.deals.end() && !before->second.is_undone &&
        !minutes.revoked.contains(before->second.licence) &&
        before->second.availability.until > event.time) {
        deal.renews = order.renews();
        deal.span_from = std::max(event.time, before->second.span_from + before->second.term());
    }
}

void enter_sale(Minutes& minutes, const Event& event) {
    const auto& sale = event.act.operation.order_ownership();
    wire::CreateListing terms;
    terms.set_asset(sale.asset());
    terms.set_exchange(sale.exchange());
    *terms.mutable_split() = sale.fees();
    Deal& deal = enter_deal(minutes, event, terms);
    deal.buyer = sale.buyer();
    deal.seller = sale.seller();
    deal.content = sale.content();
    deal.buys_title = true;
    deal.is_sealed = sale.sealed();
}

void enter_hearing(Hearing& hearing, const Event& event) {
    const wire::Operation& operation = event.act.operation;
    if (operation.has_complain() || operation.has_prove_bad_chunk()) {
        hearing.since = std::min(hearing.since, event.time);
        hearing.is_decided = false;
    }
    if (operation.has_resolve_complaint() || operation.has_withdraw_complaint() ||
        operation.has_prove_bad_chunk()) {
        const bool refunds =
            operation.resolve_complaint().refund() || operation.has_prove_bad_chunk();
        hearing.verdicts.push_back(refunds ? kWhole : 0);
        hearing.is_decided = true;
    }
    const auto& seats = operation.make_statement().addressees();
    hearing.judges.insert(seats.begin(), seats.end());
    for (const auto& value : operation.make_statement().values()) {
        if (value.name() == "refund_basis_points") {
            hearing.verdicts.push_back(std::stoi(value.value()));
            hearing.is_decided = hearing.verdicts.size() >= kPanelSeats;
        }
    }
}

// The terms that were to follow it take its place.
void move_renewals(Minutes& minutes, const std::string& id, Ms from) {
    for (auto& [later, deal] : minutes.deals) {
        if (deal.renews == id) {
            deal.span_from = std::min(deal.span_from, from);
            move_renewals(minutes, later, deal.span_from + deal.term());
        }
    }
}

void enter_step(Minutes& minutes, Deal& deal, const Event& event) {
    const wire::Operation& operation = event.act.operation;
    const std::string status = fact_in(event.receipt, "status");
    if (operation.has_deliver() || operation.has_release_key()) {
        deal.delivered = event.time;
        if (const std::string deadline = fact_in(event.receipt, "acceptance_deadline");
            !deadline.empty()) {
            deal.accept_by = read_date(deadline, 0);
        }
        deal.content = operation.has_deliver() ? operation.deliver().delivered() : deal.content;
    } else if (operation.has_refund_order()) {
        deal.given += money_in(operation);
        deal.given_afterwards += deal.held() == 0 ? money_in(operation) : 0;
        for (const std::string& signer : event.act.signers) {
            deal.gifts[signer] += money_in(operation);
        }
    } else if (status == "REFUNDED" || status == "DEPOSIT_RETURNED") {
        deal.is_undone = true;
        move_renewals(minutes, deal.id, std::max(event.time, deal.span_from));
    } else if (status == "SETTLED" && deal.settled == kNever) {
        deal.settled = event.time;
        deal.licence = fact_in(event.receipt, "usage_grant");
        const auto right_ends = minutes.origin(deal.terms->grant()).grant_right().valid_until_ms();
        deal.promised = std::min(deal.term(), static_cast<Ms>(right_ends) - event.time);
        if (deal.buys_title) {
            pass_title(minutes.assets.at(deal.asset()), deal.buyer);
        }
    }
}

// Subscribers follow a series whose control their seller gives up.
void follow_series(Minutes& minutes, const Event& event) {
    const std::string heir = fact_in(event.receipt, "subscribers_follow");
    for (auto& [id, deal] : minutes.deals) {
        const auto& owners = minutes.assets.at(deal.asset()).owners;
        const auto share_of = [&](const std::string& party) {
            return owners.contains(party) ? owners.at(party) : 0;
        };
        if (share_of(deal.server) < deal.servers_share && (!heir.empty() || owners.size() == 1)) {
            deal.server = heir.empty() ? owners.begin()->first : heir;
        }
        deal.servers_share = share_of(deal.server);
    }
}

}  // namespace

void note_deals(Minutes& minutes, const Event& event) {
    const wire::Operation& operation = event.act.operation;
    const std::string& id = event.receipt.subject;
    if (operation.has_place_order()) {
        enter_order(minutes, event);
    } else if (operation.has_order_ownership()) {
        enter_sale(minutes, event);
    } else if (operation.has_open_meter()) {
        minutes.meters[id] = {operation.open_meter().order(), event.time};
    } else if (operation.has_claim_meter()) {
        // A seller that claims only after the deposit went back has let its time pass.
        if (const Deal* deal = minutes.deal_of(event);
            deal != nullptr && deal->is_undone && event.flows.empty()) {
            return;
        }
        minutes.meters[id].claimed = static_cast<std::int64_t>(operation.claim_meter().calls());
    } else if (operation.has_close_meter()) {
        minutes.meters[id].is_closed = fact_in(event.receipt, "status") == "CLOSED";
    }
    if (Deal* deal = minutes.deal_of(event)) {
        for (const auto& [party, flow] : event.flows) {
            deal->flows[party] += flow;
            ++deal->rounding;
        }
        enter_hearing(deal->hearing, event);
        if (operation.has_complain()) {
            deal->complaints.emplace_back().is_about_delivery = deal->settled == kNever;
        }
        if (!deal->complaints.empty()) {
            enter_hearing(deal->complaints.back(), event);
        }
        enter_step(minutes, *deal, event);
    }
    follow_series(minutes, event);
}

}  // namespace sanquan::referee
