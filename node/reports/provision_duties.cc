// Who must answer an application for data, and who gets news of an answer or of shared data.
#include <algorithm>
#include <string>

#include "contracts/policy/statements.h"
#include "ledger/model/policy_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/provided.h"

namespace sanquan::reports {
namespace {

void add_application_duties(Agenda& agenda, const wire::StatementRecord& application) {
    const std::string provider = provider_asked(application);
    const std::string& applicant = application.signer();
    if (!agenda.asks_about(provider) && !agenda.asks_about(applicant)) {
        return;
    }
    const auto status = application_status(agenda.state, agenda.source.context, application);
    Item item{keys::statement(application.id()), application.id(), application.asset()};
    if (awaits_answer(status)) {
        item.deadline_ms = application.terms().due_ms();
        item.title = Cell("Application for data", "数据申请");
        item.detail = applicant;
        agenda.add(Duty::kDataApplication, provider, item);
        if (status == ApplicationStatus::kOverdue) {
            agenda.add(Duty::kUnanswered, applicant, item);
        }
        return;
    }
    const auto answer = contracts::find_statement(agenda.state, application.answer());
    if (answer && status != ApplicationStatus::kEnded && agenda.is_news(answer->made_ms()) &&
        !agenda.party_in_question().empty()) {
        item.about = contracts::statement_value(answer->terms(), "reason");
        agenda.add(status == ApplicationStatus::kApproved ? Duty::kApplicationApproved
                                                          : Duty::kApplicationRefused,
                   applicant, item);
    }
}

void add_sharing_notice(Agenda& agenda, const wire::StatementRecord& consent) {
    const std::string party(contracts::statement_value(consent.terms(), "party"));
    if (party != agenda.party_in_question() || consent.ended_ms() != 0 ||
        !agenda.is_news(consent.made_ms())) {
        return;
    }
    const std::string& code = consent.asset();
    const auto provision = contracts::find_provision(agenda.state, agenda.source.context, code);
    if (provision && std::ranges::count(provision->offices, party) > 0 &&
        contracts::may_receive(agenda.state, agenda.source.context, code, party).passed()) {
        agenda.add(Duty::kDataShared, party, {keys::asset(code), code, code});
    }
}

void add_refusal_notice(Agenda& agenda, const wire::StatementRecord& refusal) {
    const std::string& code = refusal.asset();
    const auto provision = contracts::find_provision(agenda.state, agenda.source.context, code);
    if (provision && provision->statement == refusal.terms().answers() &&
        !provision->refusal.empty() && agenda.is_news(refusal.made_ms())) {
        Item item{keys::statement(refusal.id()), code, code};
        item.about = provision->refusal;
        agenda.add(Duty::kProvisionRefused, provision->provider, item);
    }
}

}  // namespace

bool add_provision_duties(Agenda& agenda, const wire::StatementRecord& statement) {
    const auto is = [&](std::string_view form) {
        return statement.terms().form() == form &&
               is_provision_form(agenda.state, agenda.source.context, form);
    };
    if (is(kDataApplicationForm)) {
        add_application_duties(agenda, statement);
    } else if (is(kDeliveryConsentForm)) {
        add_sharing_notice(agenda, statement);
    } else if (is(kProvisionRefusalForm)) {
        add_refusal_notice(agenda, statement);
    } else {
        return false;
    }
    return true;
}

}  // namespace sanquan::reports
