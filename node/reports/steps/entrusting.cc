#include "node/reports/steps/entrusting.h"

#include "contracts/core/records.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/tenders/franchises.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/provision_operations.h"

namespace sanquan::steps {

Entrusting entrusting_of(const ReadView& view, const contracts::Context& context,
                         const std::string& code, const contracts::Provision& provision) {
    using enum Entrusting::Status;
    if (provision.in_force) {
        const bool is_complete =
            !provision.awaits_grant &&
            contracts::peek_asset(view, code)->stage() >= wire::LICENSED &&
            find_consent(view, context, kDeliveryConsentForm, code, provision.platform);
        if (!is_complete) {
            return {kPending};
        }
        // No licence may outlast the grant, so sales stop long before its end.
        const std::uint64_t end_ms = contracts::peek_term(view, provision.grant)->valid_until_ms();
        const bool can_renew =
            end_ms < context.time.value + (provision.term_ms / 2) &&
            end_ms < entrusting_grant(view, context, code, provision).valid_until_ms();
        return {kEntrusted, can_renew ? provision.platform : ""};
    }
    const auto exclusive = exclusive_franchise(view, context, sector_of(code));
    if (exclusive && exclusive->record.platform() != provision.platform) {
        return {kLapsed, exclusive->record.platform()};
    }
    if (provision.former_grant.empty()) {
        return {kPending};
    }
    const auto former = contracts::peek_term(view, provision.former_grant);
    // The owners have made this statement since.
    if ((former->revoked_ms() != 0 ? former->revoked_ms() : former->valid_until_ms()) <
        provision.made_ms) {
        return {kPending};
    }
    if (former->franchise().empty() ||
        running_franchise_of(view, context, sector_of(code), provision.platform)) {
        return {kLapsed, provision.platform};
    }
    const auto running = running_franchises(view, context, sector_of(code));
    return {kLapsed, running.size() == 1 ? running.front().record.platform() : ""};
}

wire::Operation entrusting_operation(const ReadView& view, const contracts::Context& context,
                                     const std::string& code,
                                     const contracts::Provision& provision) {
    wire::Operation operation;
    *operation.mutable_grant_right() = entrusting_grant(view, context, code, provision);
    return operation;
}

std::vector<wire::Operation> renewal_operations(const ReadView& view,
                                                const contracts::Context& context,
                                                const std::string& code,
                                                contracts::Provision provision,
                                                const std::string& successor) {
    std::vector<wire::Operation> operations;
    wire::MakeStatement& terms = *operations.emplace_back().mutable_make_statement();
    terms = contracts::find_statement(view, provision.statement)->terms();
    terms.clear_reference();
    terms.clear_content();
    for (wire::Fact& value : *terms.mutable_values()) {
        if (value.name() == "platform") {
            value.set_value(successor);
        }
    }
    provision.platform = successor;
    operations.push_back(consent_operation(code, successor));
    operations.push_back(entrusting_operation(view, context, code, provision));
    if (contracts::peek_asset(view, code)->stage() < wire::LICENSED) {
        operations.emplace_back().mutable_license_asset()->set_asset(code);
    }
    return operations;
}

std::vector<wire::Operation> source_renewals(const ReadView& view,
                                             const contracts::Context& context,
                                             const std::string& product,
                                             const std::string& seller) {
    std::vector<wire::Operation> operations;
    const auto made = contracts::or_blank(
        contracts::peek<wire::DerivationRecord>(view, keys::derivation(product)));
    for (const wire::AggregationInput& input : made->inputs()) {
        const auto provision = find_provision(view, context, input.asset());
        if (!provision || provision->platform != seller || provision->grant.empty() ||
            provision->grant == input.grant() ||
            !contracts::entrusting_behind(view, seller, input.grant())) {
            continue;
        }
        wire::AmendAsset& amendment = *operations.emplace_back().mutable_amend_asset();
        amendment.set_asset(product);
        amendment.mutable_source()->set_asset(input.asset());
        amendment.mutable_source()->set_grant(provision->grant);
    }
    return operations;
}

std::vector<std::string> operating_grants_of(const ReadView& view,
                                             const contracts::Context& context,
                                             const std::string& code, const std::string& party) {
    std::vector<std::string> found;
    const auto held =
        contracts::or_blank(contracts::peek<wire::HolderRecord>(view, keys::right(code, party)));
    for (const std::string& id : held->grants()) {
        const auto grant = contracts::peek_term(view, id);
        if (grant->right() == wire::OPERATION_MANAGEMENT && grant->parent().empty() &&
            grant->revoked_ms() == 0 && context.time.value < grant->valid_until_ms()) {
            found.push_back(id);
        }
    }
    return found;
}

bool is_taken_from_platform(const ReadView& view, const contracts::Context& context,
                            const std::string& code) {
    if (!context.has(contracts::Change::kEntrusting) ||
        contracts::peek_asset(view, code)->stage() != wire::LICENSED) {
        return false;
    }
    const auto index = contracts::peek<wire::GrantIndexRecord>(view, keys::grants(code));
    if (!index || index->grants().empty()) {
        return false;
    }
    const std::string& newest = *index->grants().rbegin();
    return contracts::entrusting_behind(view, contracts::peek_term(view, newest)->holder(),
                                        newest) &&
           !find_provision(view, context, code);
}

bool is_reviewed_in_products(const ReadView& view, const contracts::Context& context,
                             const std::string& code) {
    return is_taken_from_platform(view, context, code) ||
           (is_only_entrusted(view, context, code) &&
            contracts::peek_asset(view, code)->stage() < wire::PROCESSED);
}

}  // namespace sanquan::steps
