#include "node/reports/steps/provision_operations.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "contracts/policy/provision.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/entrusting.h"
#include "node/reports/steps/seller_choice.h"

namespace sanquan::steps {
namespace {

constexpr const char* kWithdrawalReason = "Withdrawn by the provider";

wire::Operation ending_of(const std::string& statement) {
    wire::Operation operation;
    operation.mutable_end_statement()->set_statement(statement);
    operation.mutable_end_statement()->set_reason(kWithdrawalReason);
    return operation;
}

// The steps would offer a listed office its licence again, so the provision must stop naming it.
wire::Operation without_office(const ReadView& view, const contracts::Provision& provision,
                               const std::string& office) {
    wire::Operation operation;
    wire::MakeStatement& terms = *operation.mutable_make_statement();
    terms = contracts::find_statement(view, provision.statement)->terms();
    terms.clear_reference();
    terms.clear_content();
    auto& values = *terms.mutable_values();
    values.erase(std::remove_if(values.begin(), values.end(),
                                [&](const wire::Fact& value) {
                                    return value.name() == "office" && value.value() == office;
                                }),
                 values.end());
    return operation;
}

}  // namespace

wire::Operation consent_operation(const std::string& code, const std::string& party,
                                  const std::string& purpose) {
    wire::Operation operation;
    wire::MakeStatement& consent = *operation.mutable_make_statement();
    consent.set_form(kDeliveryConsentForm);
    consent.set_subject(keys::asset(code));
    const auto add = [&](const char* name, const std::string& text) {
        wire::Fact& value = *consent.add_values();
        value.set_name(name);
        value.set_value(text);
    };
    add("party", party);
    if (!purpose.empty()) {
        add("purpose", purpose);
    }
    return operation;
}

wire::Operation free_licence(const ReadView& view, const contracts::Context& context,
                             const std::string& code, const std::string& party) {
    wire::Operation operation;
    wire::GrantRight& grant = *operation.mutable_grant_right();
    grant.set_asset(code);
    grant.set_holder(party);
    grant.set_right(wire::USAGE);
    grant.add_actions(wire::USE);
    grant.set_valid_from_ms(context.time.value);
    grant.set_valid_until_ms(longest_grant_end(view, context, code));
    if (const auto made = contracts::peek<wire::DerivationRecord>(view, keys::derivation(code))) {
        *grant.mutable_constraints() = made->constraints();
    }
    return operation;
}

std::vector<std::string> free_licences_of(const ReadView& view, const contracts::Context& context,
                                          const std::string& code, const std::string& party) {
    std::vector<std::string> found;
    const auto held =
        contracts::or_blank(contracts::peek<wire::HolderRecord>(view, keys::right(code, party)));
    for (const std::string& grant : held->grants()) {
        if (contracts::is_owners_gift(view, grant) &&
            chain_in_force(view, context, contracts::term_chain(view, grant)).passed()) {
            found.push_back(grant);
        }
    }
    return found;
}

std::vector<wire::Operation> approval_operations(const ReadView& view,
                                                 const contracts::Context& context,
                                                 const wire::StatementRecord& application) {
    const std::string& code = application.asset();
    const std::string& party = application.signer();
    std::vector<wire::Operation> operations{consent_operation(
        code, party, std::string(contracts::statement_value(application.terms(), "purpose")))};
    // An applicant that still has a licence asks for a longer one.
    operations.push_back(free_licence(view, context, code, party));
    wire::MakeStatement& answer = *operations.emplace_back().mutable_make_statement();
    answer.set_form(kApplicationAnswerForm);
    answer.set_answers(application.id());
    return operations;
}

std::vector<wire::Operation> withdrawal_operations(const ReadView& view,
                                                   const contracts::Context& context,
                                                   const std::string& code,
                                                   const std::string& party) {
    const auto provision = find_provision(view, context, code);
    std::vector<wire::Operation> operations;
    const bool ends_entrusting = provision && provision->way == ProvisionWay::kEntrusted &&
                                 (party.empty() || party == provision->platform);
    if (provision && (party.empty() || ends_entrusting)) {
        operations.push_back(ending_of(provision->statement));
    }
    const std::string& holder = ends_entrusting ? provision->platform : party;
    if (holder.empty()) {
        return operations;
    }
    if (const auto consent = find_consent(view, context, kDeliveryConsentForm, code, holder)) {
        operations.push_back(ending_of(consent->id()));
    }
    for (const std::string& grant :
         (ends_entrusting ? operating_grants_of : free_licences_of)(view, context, code, holder)) {
        wire::RevokeRight& revocation = *operations.emplace_back().mutable_revoke_right();
        revocation.set_grant(grant);
        revocation.set_reason(kWithdrawalReason);
    }
    if (provision && std::ranges::binary_search(provision->offices, party)) {
        operations.push_back(without_office(view, *provision, party));
    }
    return operations;
}

}  // namespace sanquan::steps
