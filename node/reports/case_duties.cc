// The cases that were handed to an authority and wait for it.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/policy/statements.h"
#include "ledger/model/case_reason.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/alerts/cases.h"

namespace sanquan::reports {
namespace {

// The state does not say who supervises an alert. A stranger to the referral must not be able to clear the receiver's inbox.
bool is_referral_overtaken(const Agenda& agenda, const wire::StatementRecord& referral) {
    const contracts::Context& now = agenda.source.context;
    for (const auto form : {alerts::kReferralForm, alerts::kClosureForm}) {
        for (const auto& mark : contracts::live_statements(
                 agenda.state, now.time, {form, keys::network(), referral.key()})) {
            const std::string& signer = mark.signer();
            const auto step = contracts::find_statement(agenda.state, mark.id());
            const bool is_later =
                step && (form == alerts::kClosureForm ? step->made_ms() >= referral.made_ms()
                                                      : step->made_ms() > referral.made_ms());
            const auto& receivers = referral.terms().addressees();
            if (is_later &&
                (signer == referral.signer() ||
                 std::find(receivers.begin(), receivers.end(), signer) != receivers.end() ||
                 holds_role(agenda.state, now, signer, wire::AUDITOR) ||
                 holds_role(agenda.state, now, signer, wire::INFORMATISATION_AUTHORITY))) {
                return true;
            }
        }
    }
    return false;
}

void add_referral(Agenda& agenda, const std::string& id, const wire::StatementRecord& referral) {
    if (referral.terms().form() != alerts::kReferralForm ||
        !is_live(contracts::statement_status(agenda.state, agenda.source.context.time, referral)) ||
        is_referral_overtaken(agenda, referral)) {
        return;
    }
    // SECURITY: the key is free text, which must not become part of a command.
    const bool names_case = alerts::parse_alert_id(referral.key()).has_value();
    const std::string_view reason = contracts::statement_value(referral.terms(), "reason");
    for (const std::string& receiver : referral.terms().addressees()) {
        agenda.add(Duty::kReferral, receiver,
                   {.key = keys::statement(id),
                    .subject = names_case ? referral.key() : id,
                    .detail = id,
                    .about = is_salted_reason(reason) ? "" : reason,
                    .command = names_case ? "" : "sanquan statements show " + id});
    }
}

}  // namespace

Status add_case_duties(Agenda& agenda) {
    const contracts::Context& now = agenda.source.context;
    const auto has = [&](auto form) { return alerts::has_form(agenda.state, now.height, form); };
    // Under earlier rules, the plain rows stay as they were released.
    if (!has(alerts::kReferralForm) || !(agenda.is_paged() || has(alerts::kOpeningForm)) ||
        contracts::live_statements(agenda.state, now.time, {alerts::kReferralForm, keys::network()})
            .empty()) {
        return {};
    }
    return add_each(agenda, "statement/", add_referral);
}

}  // namespace sanquan::reports
