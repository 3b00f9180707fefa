// Stops: a buyer regains the time or the money for any refusal, and whoever an office harms can appeal.
#include <algorithm>

#include "tests/referee/judge/questions.h"
#include "tests/referee/judge/worth.h"

namespace sanquan::referee {
namespace {

// Every name that the manual could give to the decision.
Names names_of_decision(const Event& event) {
    const wire::Operation& operation = event.act.operation;
    Names ids = texts_in(operation);
    ids.insert(event.receipt.subject);
    Names names;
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
    for (const std::string& name : names_of_decision(event)) {
        for (const std::string& subject : {name, std::string(name).append("/").append(asset)}) {
            appeal.operation.mutable_appeal_stop()->set_subject(subject);
            if (is_heard(appeal)) {
                return true;
            }
        }
    }
    const auto& edition = event.act.operation.change_edition();
    const auto& objection = event.act.operation.resolve_objection();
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

}  // namespace

void ask_stops(Watch& watch, const Event& event, const Deal& closed, Findings& findings) {
    if (!watch.cast.offices.contains(event.act.sender) || closed.price == 0 ||
        closed.settled == kNever || watch.minutes.deal_of(event) != nullptr) {
        return;
    }
    if (!can_appeal(watch.ledger, event, closed.buyer, closed.asset())) {
        findings.push_back({Question::kStops, "no-appeal",
                            title_of(event.act) + " closed " + title_of(closed) + " with " +
                                std::string(text(closed.sight.code))});
    }
}

// A subscription with periods buys editions, so the question of value covers it.
void ask_stops(const Watch& watch, const Deal& deal, Findings& findings) {
    const bool is_kept = deal.sight.until > watch.now();
    const bool is_ruled = deal.cause == Cause::kRuling && deal.is_paid_at_once();
    const bool is_dated = std::ranges::any_of(deal.terms->constraints(), [](const auto& one) {
        return one.left_operand() == "dateTime";
    });
    if (deal.settled == kNever || deal.buys_title || deal.is_periodic() || is_kept || is_ruled ||
        is_dated || deal.uses() != 0) {
        return;
    }
    const Ms lost = deal.promised - deal.served - deal.forgone;
    const Fen returned = deal.price - net_payment(watch.minutes, deal);
    if (lost > kBlur && returned + 1 < price_of_time(deal, lost - kBlur)) {
        findings.push_back({Question::kStops, "time-lost",
                            title_of(deal) + " lost " + std::to_string(lost) + " ms to " +
                                std::string(text(deal.refusal)) + ", and got back " +
                                std::to_string(returned)});
    }
}

}  // namespace sanquan::referee
