#include "contracts/postconditions/office/pilot.h"

#include <string>
#include <string_view>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/policy/statement_index.h"
#include "ledger/codec/state_office.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/office_keys.h"

namespace sanquan::contracts::office {
namespace {

constexpr std::string_view kPilotApplicationForm = "pilot-application";

Verdict approve_without_plan(WriteSet& writes, const std::string& lead) {
    const ReadView& view = writes.overlay;
    if (parameter(view, writes.context, Parameter::kPilotPlanRequired) == 0) {
        writes.outcome.facts.push_back(fact("plan", "none"));
        return kPass;
    }
    const Bytes subject = keys::organisation(lead);
    return refuse(Code::kStatementMissing,
                  {parameter_fact(view, writes.context, Parameter::kPilotPlanRequired)},
                  {fact("field", "application"), fact("form", kPilotApplicationForm),
                   fact("subject", subject),
                   fact("command", "sanquan attest pilot-application --of " + subject)});
}

void approve_application(WriteSet& writes, std::string_view code,
                         wire::StatementRecord application) {
    wire::PilotRecord pilot;
    pilot.set_application(application.id());
    pilot.set_plan(application.terms().evidence());
    pilot.set_organisation(application.signer());
    pilot.set_time_ms(writes.context.time.value);
    store(writes.overlay, keys::pilot(code), pilot);
    // The approval is the answer that the application waited for.
    application.add_answered_by(writes.context.sender);
    application.set_answered_ms(writes.context.time.value);
    close_statement(writes.overlay, application);
    writes.outcome.facts.push_back(fact("application", pilot.application()));
    writes.outcome.facts.push_back(hex_fact("plan", pilot.plan()));
}

}  // namespace

Verdict guard_pilot_application(WriteSet& writes, const wire::StatementRecord& statement) {
    if (statement.terms().form() != kPilotApplicationForm ||
        is_own_form(writes.overlay, writes.context.height, kPilotApplicationForm)) {
        return kPass;
    }
    const std::string_view code = statement_value(statement.terms(), "code");
    if (!is_sector_shape(code) || !code.starts_with('P')) {
        return refuse(Code::kBadSectorCode, {fact("code", code)}, {fact("example", "P01")});
    }
    return exists<tables::Sector>(writes.overlay, code)
               ? refuse(Code::kSectorExists, {fact("sector", code)}, {fact("code", "a new one")})
               : kPass;
}

Verdict guard_pilot(WriteSet& writes, const Written<wire::SectorRecord>& sector) {
    if (sector.before || !sector.after) {
        return kPass;
    }
    const std::string& lead = sector.after->lead();
    const std::string& cited = writes.operation.approve_pilot_sector().application();
    if (cited.empty()) {
        return approve_without_plan(writes, lead);
    }
    const auto application = find_statement(writes.overlay, cited);
    if (!application || application->terms().form() != kPilotApplicationForm ||
        application->signer() != lead || application->terms().evidence().empty() ||
        statement_value(application->terms(), "code") != sector.id ||
        !is_live(statement_status(writes.overlay, writes.context.time, *application))) {
        return refuse(Code::kCitationInvalid, {fact("field", "application"), fact("value", cited)},
                      {fact("expected", "an open pilot-application of the lead for this code")});
    }
    if (lead == writes.context.sender) {
        return refuse(Code::kStatementRelated, {fact("sender", lead), fact("statement", cited)},
                      {fact("lead", "another authority")});
    }
    approve_application(writes, sector.id, *application);
    return kPass;
}

}  // namespace sanquan::contracts::office
