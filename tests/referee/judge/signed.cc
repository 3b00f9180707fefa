// Signed: a renewal keeps its rights, a minimum price needs its owner's signature, and the present owner may serve.
#include <algorithm>

#include "tests/referee/judge/plan.h"
#include "tests/referee/judge/questions.h"

namespace sanquan::referee {
namespace {

void breach_signed(Findings& findings, const char* kind, const Deal& deal,
                   const std::string& story) {
    findings.push_back({Question::kSigned, kind, title_of(deal) + story});
}

auto rights_in(const wire::CreateListing& terms) {
    return std::tuple(std::set<int>(terms.actions().begin(), terms.actions().end()),
                      terms.exclusive());
}

// A listing that names no purposes has sold them all.
bool keeps_terms(const Minutes& minutes, const Deal& deal) {
    const Deal& before = minutes.deals.at(deal.renews);
    return rights_in(*deal.terms) == rights_in(*before.terms) &&
           (before.terms->purposes().empty() ||
            minutes.origin(deal.id).place_order().purpose() ==
                minutes.origin(before.id).place_order().purpose());
}

// An asset with a minimum price of which no owner is among the signers, or nothing.
std::string passed_over(const Minutes& minutes, const wire::CreateListing& terms,
                        const Names& signers) {
    for (const auto& [code, promise] : minutes.promises_behind(terms.asset(), terms.grant())) {
        if (promise.minimum_price != 0 &&
            std::ranges::none_of(minutes.assets.at(code).owners, [&](const auto& owner) {
                return signers.contains(owner.first);
            })) {
            return code;
        }
    }
    return "";
}

void ask_early_end(const Watch& watch, const Event& event, const Deal& deal, Findings& findings) {
    if (event.act.operation.revoke_right().grant() != deal.licence || deal.held() == 0 ||
        !deal.is_subscription() || watch.cast.offices.contains(event.act.sender)) {
        return;
    }
    if (const auto code = passed_over(watch.minutes, *deal.terms, event.act.signers);
        !code.empty()) {
        breach_signed(findings, "end-unsigned", deal, " was ended without the owners of " + code);
    }
}

// Owners that did not sign a seller's agreement with a complaint keep their parts.
void ask_concession(const Minutes& minutes, const Event& event, const Deal& deal,
                    Findings& findings) {
    if (!event.act.operation.resolve_complaint().refund() || event.act.sender != deal.seller ||
        event.receipt.subject != deal.id || deal.given != 0 || deal.hearing.verdicts.size() > 1 ||
        minutes.assets.at(deal.asset()).has_changed_hands) {
        return;
    }
    const Fen price = deal.settled == kNever ? deal.price : earned_by(minutes, deal, event.time);
    for (const auto& share : deal.terms->split()) {
        const std::string& owner = share.organisation();
        if (share.part() == wire::OWNER && owner != deal.buyer &&
            !event.act.signers.contains(owner) &&
            flow_of(deal.flows, owner) + deal.rounding < price * share.basis_points() / kWhole) {
            breach_signed(findings, "end-unsigned", deal, " was conceded at the cost of " + owner);
        }
    }
}

void ask_servers(const Watch& watch, const Deal& deal, Findings& findings) {
    if (!deal.availability.is_open() || deal.price == 0 || deal.terms->has_calls()) {
        return;
    }
    for (const auto& [owner, part] : watch.minutes.assets.at(deal.asset()).owners) {
        if (owner != deal.seller &&
            watch.ledger.access({.server = owner, .order = deal.id}).code == Code::kAccessUnknown) {
            breach_signed(findings, "owner-barred", deal, " cannot be served by " + owner);
        }
    }
}

}  // namespace

void ask_signed(const Watch& watch, const Event& event, Findings& findings) {
    const Minutes& minutes = watch.minutes;
    const wire::Operation& operation = event.act.operation;
    if (const auto& terms = operation.create_listing();
        terms.plan().subscription() || terms.plan().history_ms() != 0) {
        if (const auto code = passed_over(minutes, terms, event.act.signers); !code.empty()) {
            findings.push_back({Question::kSigned, "plan-unsigned",
                                title_of(event.act) + " lacks the owners of " + code});
        }
    }
    for (const auto& [id, deal] : minutes.deals) {
        const bool is_subject = event.receipt.subject == id;
        if (is_subject && operation.has_place_order() && !deal.renews.empty() &&
            !keeps_terms(minutes, deal)) {
            breach_signed(findings, "renewal-changed", deal, " has other rights or purposes");
        }
        ask_concession(minutes, event, deal, findings);
        if (deal.licence.empty()) {
            continue;
        }
        ask_early_end(watch, event, deal, findings);
        if (is_subject || !event.flows.empty() || operation.has_revoke_right()) {
            ask_servers(watch, deal, findings);
        }
    }
}

}  // namespace sanquan::referee
