#include "node/reports/provided.h"

#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/provision_operations.h"

namespace sanquan::reports {

std::optional<contracts::Provision> provision_of(const ReadView& view,
                                                 const contracts::Context& context,
                                                 const std::string& code) {
    auto provision = contracts::find_provision(view, context, code);
    if (provision || !contracts::is_open_data(view, context, code)) {
        return provision;
    }
    const auto entry = contracts::peek<wire::DatasetRecord>(view, keys::dataset(code));
    contracts::Provision opened{};
    opened.provider = contracts::load_asset(view, code).owners(0).organisation();
    opened.way = ProvisionWay::kOpen;
    opened.made_ms = contracts::or_blank(entry)->registered_ms();
    opened.in_force = true;
    return opened;
}

std::string provided_frequency(const wire::Dataset& dataset) {
    if (!dataset.real_time()) {
        return "once";
    }
    return dataset.accrual_periodicity().empty() ? "irregular" : dataset.accrual_periodicity();
}

bool is_provision_form(const ReadView& view, const contracts::Context& context,
                       std::string_view form) {
    return context.has(contracts::Change::kProvision) &&
           !contracts::is_own_form(view, context.height, form);
}

std::optional<wire::StatementRecord> running_consent(const ReadView& view,
                                                     const contracts::Context& context,
                                                     const std::string& code,
                                                     const std::string& party) {
    return contracts::find_provision(view, context, code)
               ? contracts::find_consent(view, context, kDeliveryConsentForm, code, party)
               : std::nullopt;
}

ApplicationStatus application_status(const ReadView& view, const contracts::Context& context,
                                     const wire::StatementRecord& application) {
    using enum ApplicationStatus;
    if (const auto answer = contracts::find_statement(view, application.answer())) {
        if (answer->terms().negative()) {
            return kRefused;
        }
        // The licence can run out before the consent, and the applicant must then apply again.
        const std::string& code = application.asset();
        const std::string& party = application.signer();
        const bool has_access = running_consent(view, context, code, party) &&
                                !steps::free_licences_of(view, context, code, party).empty();
        return has_access ? kApproved : kEnded;
    }
    const auto status = contracts::statement_status(view, context.time, application);
    if (!is_live(status)) {
        return application.ended_by() == application.signer() ? kWithdrawn : kEnded;
    }
    const auto provision = contracts::find_provision(view, context, application.asset());
    if (!provision || (provision->in_force && provision->way == ProvisionWay::kOpen)) {
        return kEnded;
    }
    return status == contracts::StatementStatus::kOverdue ? kOverdue : kOpen;
}

std::string provider_asked(const wire::StatementRecord& application) {
    const auto& addressees = application.terms().addressees();
    return addressees.empty() ? std::string() : addressees[0];
}

}  // namespace sanquan::reports
