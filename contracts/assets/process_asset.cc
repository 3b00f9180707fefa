// ProcessAsset 处理加工: a chain of signed steps from the asset's content to its new content.
//
// Decryption, desensitising and annotation are done by accredited providers that sign and are no
// party to the asset; other steps by the sender itself or by a provider. New content is a material
// change: what was reviewed before is reviewed again.
#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "contracts/assets/dataset_revisions.h"
#include "contracts/assets/edition_log.h"
#include "contracts/assets/record_verdicts.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_life_cycle.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/editions/earlier_content.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/offers.h"
#include "contracts/rights/revision.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/base/limits.h"

namespace sanquan::contracts {

namespace {

struct Accreditation {
    wire::ProviderKind kind = wire::PROVIDER_KIND_UNSPECIFIED;  // none exists for transformation
    bool required = false;                                      // even when the sender works itself
};

Accreditation accreditation_for(wire::ProcessingKind kind) {
    switch (kind) {
        case wire::STEP_DECRYPTION:
            return {wire::DECRYPTION, true};
        case wire::STEP_DESENSITISING:
            return {wire::DESENSITISING, true};
        case wire::STEP_ANNOTATION:
            return {wire::ANNOTATION, true};
        case wire::STEP_CLEANING:
            return {wire::CLEANING, false};
        case wire::STEP_LABELLING:
            return {wire::LABELLING, false};
        case wire::STEP_TRANSFORMATION:
        case wire::PROCESSING_KIND_UNSPECIFIED:
        case wire::ProcessingKind_INT_MIN_SENTINEL_DO_NOT_USE_:
        case wire::ProcessingKind_INT_MAX_SENTINEL_DO_NOT_USE_:
            break;
    }
    return {};
}

Verdict check_step_shape(const wire::ProcessingStep& step) {
    const auto missing = [](std::string_view field) {
        return refuse(Code::kBadStep, {fact("field", field)});
    };
    if (step.kind() < wire::STEP_DECRYPTION || step.kind() > wire::STEP_TRANSFORMATION) {
        return missing("kind");
    }
    if (step.tool().empty() || step.tool_version().empty()) {
        return missing("tool");
    }
    if (step.operator_().empty()) {
        return missing("operator");
    }
    if (step.input().size() != kDigestBytes || step.output().size() != kDigestBytes) {
        return missing("input, output");
    }
    SANQUAN_TRY_PASS(check_optional_name("tool", step.tool(), limits::kReferenceBytesMax));
    SANQUAN_TRY_PASS(
        check_optional_name("tool_version", step.tool_version(), limits::kReferenceBytesMax));
    return check_optional_name("standard", step.standard(), limits::kReferenceBytesMax);
}

Verdict check_operator(const wire::ProcessingStep& step, const wire::AssetRecord& asset,
                       const Context& context, const ReadView& view) {
    const Accreditation needed = accreditation_for(step.kind());
    const bool own_work = step.operator_() == context.sender;
    if (own_work && !needed.required) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_registered(view, step.operator_()));
    if (needed.kind != wire::PROVIDER_KIND_UNSPECIFIED &&
        !holds_role(view, context, step.operator_(), wire::SERVICE_PROVIDER,
                    keys::word(needed.kind))) {
        return refuse(Code::kProviderNotAccredited,
                      {fact("operator", step.operator_()),
                       fact("step", wire::ProcessingKind_Name(step.kind()))},
                      {fact("accreditation", keys::word(needed.kind))});
    }
    if (needed.required && (own_work || share_of(asset, step.operator_()) > 0)) {
        return refuse(Code::kProviderIsParty, {fact("operator", step.operator_())});
    }
    return require_signer(view, context, step.operator_());
}

Verdict check_chain(const wire::ProcessAsset& operation, const wire::AssetRecord& asset) {
    if (asset.content().empty()) {
        return refuse(Code::kContentMissing, {fact("asset", operation.asset())},
                      {fact("operation", "amend_asset")});
    }
    std::string_view content = asset.content();
    std::uint64_t number = 1;
    for (const wire::ProcessingStep& step : operation.steps()) {
        if (step.input() != content) {
            return refuse(Code::kStepChainBroken,
                          {fact("step", number), hex_fact("input", step.input())},
                          {hex_fact("input", content)});
        }
        content = step.output();
        ++number;
    }
    return kPass;
}

// An owner that cites no grant acts for all owners.
Verdict may_process(const wire::ProcessAsset& operation, const Context& context,
                    const ReadView& view) {
    if (!operation.grant().empty()) {
        SANQUAN_TRY_PASS(may_act_under(view, context, operation.grant(), context.sender,
                                       operation.asset(), wire::PROCESS));
        // Entrusted data keeps its owners' content. The platform's work goes into products.
        return context.has(Change::kEntrusting) &&
                       entrusting_behind(view, context.sender, operation.grant())
                   ? require_owner_signatures(view, context, load_asset(view, operation.asset()))
                   : kPass;
    }
    const wire::AssetRecord asset = load_asset(view, operation.asset());
    // Any other processing makes a product, which stays the franchise's business.
    const bool is_upkeep = operation.has_edition() || asset.source_class() == wire::PERSONAL_DATA;
    SANQUAN_TRY_PASS(
        is_upkeep ? may_prepare(view, context, operation.asset(), wire::PROCESS)
                  : holds_right(view, context, context.sender, operation.asset(), wire::PROCESS));
    return share_of(asset, context.sender) > 0 ? require_owner_signatures(view, context, asset)
                                               : kPass;
}

// With an impartial authority, any owner can undo what a majority or an operator did to the content.
bool restores_content(const wire::ProcessAsset& operation, const Context& context,
                      const ReadView& view) {
    if (!context.has(Change::kRightsFollowContent) || !operation.grant().empty()) {
        return false;
    }
    const std::string& code = operation.asset();
    const wire::AssetRecord asset = load_asset(view, code);
    return share_of(asset, context.sender) > 0 &&
           is_earlier_content(view, code, asset, operation.steps().rbegin()->output()) &&
           require_impartial_signer(view, context, code, asset).passed();
}

// Verdicts follow the content, so an operator could otherwise stop the asset by naming banned data as its output.
Verdict check_output_not_banned(const wire::ProcessAsset& operation, const wire::AssetRecord& asset,
                                const Context& context, const ReadView& view) {
    const Bytes& output = operation.steps().rbegin()->output();
    const Verdict verdict =
        output == asset.content() ? kPass : digest_not_banned(view, context, output);
    return verdict.passed() || require_owner_signatures(view, context, asset).passed() ? kPass
                                                                                       : verdict;
}

bool desensitises(const wire::ProcessAsset& operation) {
    for (const wire::ProcessingStep& step : operation.steps()) {
        if (step.kind() == wire::STEP_DESENSITISING) {
            return true;
        }
    }
    return false;
}

// The owners correct what only their platform gets. The data stays as raw as it was.
bool corrects_entrusted(const wire::ProcessAsset& operation, const Context& context,
                        const ReadView& view) {
    return operation.has_edition() && operation.grant().empty() && !desensitises(operation) &&
           is_only_entrusted(view, context, operation.asset());
}

Verdict check_stage(const wire::ProcessAsset& operation, const wire::AssetRecord& asset,
                    const Context& context, const ReadView& view) {
    if (corrects_entrusted(operation, context, view)) {
        return kPass;
    }
    // SECURITY: the raw editions of entrusted personal data would go on sale with the one that is desensitised.
    if (context.has(Change::kEntrusting) && asset.source_class() == wire::PERSONAL_DATA &&
        asset.stage() < wire::PROCESSED && edition_count(view, operation.asset()) > 1) {
        return refuse(Code::kStillNotDesensitised, {fact("asset", operation.asset())},
                      {fact("operation", "aggregate_assets")});
    }
    if (asset.stage() < wire::PROCESSED) {  // what was traded is corrected and kept up to date, too
        SANQUAN_TRY_PASS(stage_follows(asset.stage(), wire::PROCESSED));
    }
    if (asset.source_class() == wire::PERSONAL_DATA && !asset.desensitised() &&
        !desensitises(operation)) {
        return refuse(Code::kDesensitisingMissing, {fact("asset", operation.asset())},
                      {fact("step", "STEP_DESENSITISING")});
    }
    return kPass;
}

// A processing can correct only the present content.
Verdict check_correction(const wire::ProcessAsset& operation, const wire::AssetRecord& asset,
                         const ReadView& view) {
    if (!operation.has_edition()) {
        return kPass;
    }
    const std::string& code = operation.asset();
    const std::uint32_t known = edition_with(view, code, asset.content());
    const std::uint64_t present = known == 0 ? series_of(view, code)->editions() + 1 : known;
    if (operation.steps().rbegin()->output() == asset.content()) {
        return refuse(Code::kEditionExists, {fact("edition", present)});
    }
    const std::uint64_t replaces = operation.edition().replaces();
    return replaces == 0 || replaces == present
               ? kPass
               : refuse(Code::kEditionStatus, {fact("replaces", replaces)},
                        {fact("replaces", present)});
}

// Call it while the asset still has the content that is corrected.
std::vector<Fact> record_correction(const wire::ProcessAsset& operation, const Context& context,
                                    Overlay& overlay) {
    if (!operation.has_edition()) {
        return {};
    }
    EditionLog log(overlay, context, operation.asset());
    wire::EditionNote note = operation.edition();
    note.set_replaces(log.present_content().number());
    wire::EditionRecord edition = log.add_processed(operation.steps().rbegin()->output(), note);
    if (corrects_entrusted(operation, context, overlay)) {
        log.publish(edition);
    }
    return edition_facts(edition);
}

}  // namespace

Verdict ProcessAssetContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.steps().empty() ||
        operation.steps_size() > static_cast<int>(limits::kProcessingStepsMax)) {
        return refuse(Code::kBadStep,
                      {fact("steps", static_cast<std::uint64_t>(operation.steps_size()))},
                      {fact("steps_at_most", std::uint64_t{limits::kProcessingStepsMax})});
    }
    for (const wire::ProcessingStep& step : operation.steps()) {
        SANQUAN_TRY_PASS(check_step_shape(step));
    }
    return check_edition_note(operation.edition());
}

Verdict ProcessAssetContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Operation& operation = stage.operation;
    const Context& context = stage.context;
    SANQUAN_TRY_PASS(certified(view, context, operation.asset()));
    if (!restores_content(operation, context, view)) {
        SANQUAN_TRY_PASS(may_process(operation, context, view));
        SANQUAN_TRY_PASS(require_no_other_offer(view, context, operation.asset()));
    }
    SANQUAN_TRY_PASS(sources_granted(view, context, operation.asset()));
    const wire::AssetRecord asset = load_asset(view, operation.asset());
    SANQUAN_TRY_PASS(check_stage(operation, asset, context, view));
    SANQUAN_TRY_PASS(check_chain(operation, asset));
    SANQUAN_TRY_PASS(check_correction(operation, asset, view));
    SANQUAN_TRY_PASS(check_output_not_banned(operation, asset, context, view));
    for (const wire::ProcessingStep& step : operation.steps()) {
        SANQUAN_TRY_PASS(check_operator(step, asset, context, view));
    }
    return kPass;
}

Outcome ProcessAssetContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Operation& operation = stage.operation;
    wire::AssetRecord asset = load_asset_now(overlay, stage.context, operation.asset());
    std::vector<Fact> facts = record_correction(operation, stage.context, overlay);
    note_revision(overlay, stage.context, operation.asset());
    // A copy could otherwise shed the verdicts on its content by one trivial step.
    inherit_verdicts(overlay, stage.context, operation.asset(), asset);
    asset.set_processings(asset.processings() + 1);
    asset.set_content(operation.steps(operation.steps_size() - 1).output());
    if (!corrects_entrusted(operation, stage.context, overlay)) {
        asset.set_stage(std::max(asset.stage(), wire::PROCESSED));
    }
    asset.set_status(wire::ASSET_CHANGED);
    asset.set_desensitised(asset.desensitised() || desensitises(operation));
    reopen_reviews(asset, stage.context.time);
    store(overlay, keys::asset(operation.asset()), asset);

    wire::ProcessingRecord record;
    *record.mutable_steps() = operation.steps();
    record.set_grant(operation.grant());
    record.set_operator_(stage.context.sender);
    record.set_time_ms(stage.context.time.value);
    store(overlay, keys::processing(operation.asset(), asset.processings()), record);
    facts.insert(facts.begin(),
                 {fact("stage", name_of(asset.stage())), hex_fact("content", asset.content())});
    return flag_same_content(overlay, stage.context, {operation.asset(), std::move(facts)});
}

}  // namespace sanquan::contracts
