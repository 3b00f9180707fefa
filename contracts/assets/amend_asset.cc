// AmendAsset 变更登记: the owners add what a catalogue did not say of their asset, without which it is never traded, or name
// the new licence of a source, without which it is traded no more.
#include <algorithm>

#include "contracts/assets/record_verdicts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/odrl/odrl.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/grants/reservation.h"
#include "contracts/rights/revision.h"
#include "contracts/rights/stops/standing.h"

namespace sanquan::contracts {
namespace {

wire::AssetRecord with_content(wire::AssetRecord asset, const wire::AmendAsset& operation) {
    asset.set_content(operation.content());
    return asset;
}

// Processing number 0 dates the content. Otherwise an old, empty entry could pass for the original of any newer data.
void date_content(Overlay& overlay, const Context& context, const std::string& code) {
    if (context.has(Change::kVerdictsFollowContent)) {
        wire::ProcessingRecord stated;
        stated.set_time_ms(context.time.value);
        store(overlay, keys::processing(code, 0), stated);
    }
}

Verdict may_state_content(const wire::AmendAsset& operation, const wire::AssetRecord& asset) {
    // What is there changes by steps that say how (ProcessAsset), so that provenance has no gap.
    if (!asset.content().empty()) {
        return refuse(Code::kContentRegistered,
                      {fact("asset", operation.asset()), hex_fact("content", asset.content())},
                      {fact("operation", "process_asset")});
    }
    return kPass;
}

// What the asset takes from the source's new licence: the uses that it still allows itself.
wire::GrantRight taken_anew(const wire::AmendAsset& operation,
                            const wire::DerivationRecord& derivation, const ReadView& view) {
    wire::GrantRight licence;
    licence.set_asset(operation.source().asset());
    licence.set_parent(operation.source().grant());
    if (const auto most = most_uses(derivation.constraints())) {
        const auto usage = load<wire::UsageRecord>(view, keys::use(operation.asset()))
                               .value_or(wire::UsageRecord());
        wire::Constraint& left = *licence.add_constraints();
        left.set_left_operand("count");
        left.set_operator_("lteq");
        left.add_right_operand(std::to_string(*most - std::min(*most, usage.count())));
    }
    return licence;
}

Verdict may_renew(const wire::AmendAsset& operation, const Context& context, const ReadView& view) {
    const wire::AggregationInput& source = operation.source();
    const auto derivation = load<wire::DerivationRecord>(view, keys::derivation(operation.asset()))
                                .value_or(wire::DerivationRecord());
    if (std::none_of(derivation.inputs().begin(), derivation.inputs().end(),
                     [&](const auto& input) {
                         return input.asset() == source.asset() && input.grant() != source.grant();
                     })) {
        return refuse(Code::kBadInputs, {fact("input", source.asset())});
    }
    SANQUAN_TRY_PASS(may_act_under(view, context, source.grant(), context.sender, source.asset(),
                                   wire::AGGREGATE));
    SANQUAN_TRY_PASS(require_present_entrusting(view, context, source));
    const auto grant = load_existing<wire::GrantRecord>(view, keys::grant(source.grant()));
    if (within(derivation.constraints(), grant.constraints()) != Truth::kTrue) {
        return refuse(Code::kOutputLicenceWidened,
                      {fact("input", source.asset()), fact("grant", source.grant())});
    }
    return require_uses_left(taken_anew(operation, derivation, view), view);
}

void renew(const wire::AmendAsset& operation, Overlay& overlay) {
    const Bytes key = keys::derivation(operation.asset());
    auto derivation = load_existing<wire::DerivationRecord>(overlay, key);
    for (wire::AggregationInput& input : *derivation.mutable_inputs()) {
        if (input.asset() == operation.source().asset()) {
            input.set_grant(operation.source().grant());
        }
    }
    take_uses(taken_anew(operation, derivation, overlay), overlay);
    store(overlay, key, derivation);
}

}  // namespace

Verdict AmendAssetContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.responsible_officer().empty() && operation.content().empty() &&
        !operation.has_source()) {
        return refuse(Code::kMissingField, {fact("field", "responsible_officer, content, source")});
    }
    return operation.content().empty() ? kPass : check_digest("content", operation.content());
}

Verdict AmendAssetContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Operation& operation = stage.operation;
    SANQUAN_TRY_PASS(certified(view, stage.context, operation.asset()));
    const wire::AssetRecord asset = load_asset(view, operation.asset());
    SANQUAN_TRY_PASS(require_owner_signatures(view, stage.context, asset));
    if (!operation.responsible_officer().empty()) {
        // The notice, in which it could have objected, is over: nobody is made responsible unasked.
        SANQUAN_TRY_PASS(require_signer(view, stage.context, operation.responsible_officer()));
    }
    if (operation.has_source()) {
        SANQUAN_TRY_PASS(may_renew(operation, stage.context, view));
    }
    if (operation.content().empty()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(may_state_content(operation, asset));
    return content_not_stopped(view, stage.context, kNewcomer, with_content(asset, operation));
}

Outcome AmendAssetContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Operation& operation = stage.operation;
    wire::AssetRecord asset = load_asset_now(overlay, stage.context, operation.asset());
    Outcome outcome{operation.asset(), {}};
    if (!operation.content().empty() || operation.has_source()) {
        note_revision(overlay, stage.context, operation.asset());
    }
    if (!operation.responsible_officer().empty()) {
        asset.set_responsible_officer(operation.responsible_officer());
        outcome.facts.push_back(fact("responsible_officer", asset.responsible_officer()));
    }
    if (!operation.content().empty()) {
        asset.set_content(operation.content());
        date_content(overlay, stage.context, operation.asset());
        inherit_verdicts(overlay, stage.context, kNewcomer, asset);
        asset.set_status(wire::ASSET_CHANGED);
        reopen_reviews(asset, stage.context.time);
        outcome.facts.push_back(hex_fact("content", asset.content()));
    }
    if (operation.has_source()) {
        renew(operation, overlay);
        outcome.facts.push_back(fact("grant", operation.source().grant()));
    }
    outcome.facts.push_back(fact("status", name_of(asset.status())));
    store(overlay, keys::asset(operation.asset()), asset);
    return flag_same_content(overlay, stage.context, outcome);
}

}  // namespace sanquan::contracts
