// Who can appeal a revocation, who must decide an appeal against a stop, and who must judge the answer to an incident or a finding.
#include <set>
#include <string>

#include "contracts/assets/edition_stops.h"
#include "contracts/assets/named_stops.h"
#include "contracts/assets/revocation_stops.h"
#include "contracts/core/records.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/policy/subjects.h"
#include "ledger/codec/bank.pb.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/stop_keys.h"
#include "node/reports/agenda.h"

namespace sanquan::reports {
namespace {

// The offices in question that may decide on a statement that no office made.
std::set<std::string> impartial_offices(Agenda& agenda, const wire::StatementRecord& statement) {
    std::set<std::string> offices =
        agenda.holders_of(wire::CYBER_SECURITY_AUTHORITY).value_or(std::set<std::string>());
    offices.insert(agenda.governance.informatisation_authority());
    if (!statement.sector().empty()) {
        const std::set<std::string>& authorities = agenda.authorities_of(statement.sector());
        offices.insert(authorities.begin(), authorities.end());
    }
    std::erase_if(offices, [&](const std::string& office) {
        return !contracts::is_impartial_office(agenda.state, agenda.source.context, statement,
                                               office);
    });
    return offices;
}

void add_stop_appeal(Agenda& agenda, const std::string& /*id*/,
                     const wire::StopCaseRecord& stop_case) {
    const contracts::Context& context = agenda.source.context;
    const auto stop = stop_case.has_appeal()
                          ? contracts::find_stop(agenda.state, context, stop_case.appeal().stop())
                          : std::nullopt;
    if (!stop || contracts::open_appeal(agenda.state, context, *stop, stop_case) == nullptr) {
        return;
    }
    // The appeals that a series lists are among its own duties.
    if (stop->kind == contracts::StopKind::kEdition) {
        const wire::EditionStop listed = edition_of_stop(agenda.state, *stop).stop();
        if (listed.appealed_ms() != 0 && listed.upheld_by().empty()) {
            return;
        }
    }
    const wire::StatementRecord& statement = stop->statement;
    Item item{stop->case_key, stop->name, statement.asset(), stop_case.appeal().decide_by_ms()};
    if (statement.id().empty() || contracts::is_made_by_office(agenda.state, context, statement)) {
        for (const std::string& member : agenda.governance.members()) {
            agenda.add(Duty::kDecideStop, member, item);
        }
        return;
    }
    item.key = stop->name;
    for (const std::string& office : impartial_offices(agenda, statement)) {
        agenda.add(Duty::kDecideStop, office, item);
    }
}

void add_revocation(Agenda& agenda, const std::string& target,
                    const wire::RevocationRecord& revocation) {
    const contracts::Context& now = agenda.source.context;
    const Bytes name = keys::revocation(target);
    const auto stop = contracts::find_stop(agenda.state, now, name);
    if (!stop || agenda.now_ms >= revocation.appeal_ends_ms()) {
        return;
    }
    if (target.starts_with("correction/")) {
        const auto made = contracts::load<wire::CorrectionRecord>(agenda.state, target);
        if (made && require_own_appeal_left(agenda.state, now, *stop, made->member()).passed()) {
            agenda.add(Duty::kCreditCorrected, made->member(),
                       {.key = target,
                        .subject = name,
                        .deadline_ms = revocation.appeal_ends_ms(),
                        .price = made->taken(),
                        .about = made->terms().reason()});
        }
        return;
    }
    const auto subject =
        contracts::find_subject(agenda.state, target).value_or(contracts::StatementSubject());
    for (const std::string& party :
         std::set{subject.seller, subject.buyer, agenda.party_in_question()}) {
        if (party != stop->by && is_party_to_revocation(agenda.state, *stop, party) &&
            require_own_appeal_left(agenda.state, now, *stop, party).passed()) {
            // Whoever may appeal sees the stop, even if the revoked record does not name it.
            const Bytes key =
                party == agenda.source.reader.organisation ? keys::governance() : name;
            agenda.add(Duty::kRevoked, party,
                       {key, name, subject.asset, revocation.appeal_ends_ms(), target});
        }
    }
}

void add_pending_answers(Agenda& agenda, const std::string& /*subject*/,
                         const wire::StopWatchRecord& watch) {
    for (const wire::PendingAnswer& answer : watch.answers()) {
        if (answer.rejected() || agenda.now_ms >= answer.until_ms()) {
            continue;
        }
        const auto question = contracts::find_statement(agenda.state, answer.question());
        // An answer that asks a question of its own, as a containment does, is on the agenda already.
        if (contracts::find_statement(agenda.state, question->answer())->terms().due_ms() == 0) {
            const Bytes name = keys::statement(question->id());
            agenda.add(Duty::kJudgeAnswer, question->signer(),
                       {name, name, question->asset(), answer.until_ms()});
        }
    }
}

}  // namespace

Status add_stop_duties(Agenda& agenda) {
    SANQUAN_TRY(add_each(agenda, "stop-case/", add_stop_appeal));
    SANQUAN_TRY(add_each(agenda, "revocation/", add_revocation));
    return add_each(agenda, "stop-watch/", add_pending_answers);
}

}  // namespace sanquan::reports
