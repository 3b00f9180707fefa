// Stops: a buyer regains the time or the money for any refusal, and whoever an office harms can appeal.
#include <algorithm>

#include "tests/referee/judge/questions.h"
#include "tests/referee/judge/worth.h"

namespace sanquan::referee {
namespace {

// Every name that the manual could give to the decision.
Names names_of_decision(const Event& event, const std::string& asset) {
    const wire::Operation& operation = event.act.operation;
    Names ids = texts_in(operation);
    ids.insert({event.receipt.subject, fact_in(event.receipt, "stop")});
    // A product inherits the review of a source under its own code.
    Names names{"review/" + asset + "/" + wire::ReviewKind_Name(operation.record_review().kind())};
    for (const std::string& id : ids) {
        for (const char* kind : {"", "statement/", "suspension/", "grading/", "revocation/asset/",
                                 "revocation/grant/", "revocation/agreement/"}) {
            names.insert(kind + id);
        }
        for (const char* review : {"/SECRECY", "/SECURITY_REVIEW", "/ETHICS"}) {
            names.insert("review/" + id + review);
        }
        names.insert("edition/" + id + "/" + std::to_string(operation.change_edition().edition()));
    }
    return names;
}

bool can_appeal(Ledger& ledger, const Event& event, const std::string& party,
                const std::string& asset) {
    const Fork fork(ledger);
    const auto is_heard = [&](const Act& appeal) {
        const Code code = ledger.send(appeal).code;
        return code == Code::kOk || code == Code::kStopAppealed;
    };
    Act appeal = make_act(party, "appeal_stop { reason: 'It harms us.' evidence: # }");
    for (const std::string& name : names_of_decision(event, asset)) {
        for (const std::string& subject : {name, std::string(name).append("/").append(asset)}) {
            appeal.operation.mutable_appeal_stop()->set_subject(subject);
            if (is_heard(appeal)) {
                return true;
            }
        }
    }
    const auto& edition = event.act.operation.change_edition();
    // A cancellation is appealed as an objection by its office.
    auto objection = event.act.operation.resolve_objection();
    if (objection.asset().empty()) {
        objection.set_asset(event.receipt.subject);
        objection.set_objector(event.act.sender);
    }
    return is_heard(make_act(
               party,
               "change_edition { asset: '%' edition: % change: APPEAL_EDITION reason: 'No.' }",
               {edition.asset(), std::to_string(edition.edition())})) ||
           is_heard(make_act(
               party,
               "appeal_objection { asset: '%' objector: '%' product: '%' reason: 'No.' evidence: # "
               "}",
               {objection.asset(), objection.objector(), asset == objection.asset() ? "" : asset}));
}

// An objection is no decision yet, as long as another office can dismiss it.
bool awaits_decision(const Watch& watch, const Event& event) {
    const Fork fork(watch.ledger);
    return event.act.operation.has_object_to_asset() &&
           std::ranges::any_of(watch.cast.offices, [&](const std::string& office) {
               return office != event.act.sender &&
                      watch.ledger.send(make_act(
                          office, "resolve_objection { asset: '%' objector: '%' reason: 'No.' }",
                          {event.receipt.subject, event.act.sender}));
           });
}

}  // namespace

void ask_stops(Watch& watch, const Event& event, const Deal& closed, Findings& findings) {
    if (!watch.cast.offices.contains(event.act.sender) || closed.price == 0 ||
        fact_in(event.receipt, "final") == "yes" || closed.settled == kNever ||
        watch.minutes.deal_of(event) != nullptr) {
        return;
    }
    if (!awaits_decision(watch, event) &&
        !can_appeal(watch.ledger, event, closed.buyer, closed.asset())) {
        findings.push_back({Question::kStops, "no-appeal",
                            title_of(event.act) + " closed " + title_of(closed) + " with " +
                                std::string(text(closed.availability.code))});
    }
}

// A subscription with periods buys editions, so the question of value covers it.
void ask_stops(const Watch& watch, const Deal& deal, Findings& findings) {
    const bool is_kept = deal.availability.until > watch.now();
    const bool is_ruled = deal.cause == Cause::kRuling && deal.is_paid_at_once();
    const bool is_dated = std::ranges::any_of(deal.terms->constraints(), [](const auto& one) {
        return one.left_operand() == "dateTime";
    });
    if (deal.settled == kNever || deal.buys_title || deal.is_periodic() ||
        (watch.minutes.is_exact && deal.is_subscription()) || is_kept || is_ruled || is_dated ||
        deal.uses() != 0 || deal.cause == Cause::kOwnAct) {
        return;
    }
    // A subscription runs from its order.
    const Ms awaited =
        deal.is_subscription() ? std::min(deal.settled, deal.accept_by) - deal.placed : 0;
    const Ms lost =
        deal.promised - awaited - deal.served - deal.ahead - deal.forgone - deal.carried;
    const Fen returned = deal.price - net_payment(watch.minutes, deal);
    if (lost > 0 && returned + kRounding < price_of_time(deal, lost)) {
        findings.push_back({Question::kStops, "time-lost",
                            title_of(deal) + " lost " + std::to_string(lost) + " ms to " +
                                std::string(text(deal.refusal)) + ", and got back " +
                                std::to_string(returned)});
    }
}

}  // namespace sanquan::referee
