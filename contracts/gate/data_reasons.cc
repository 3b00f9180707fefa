// The reasons to refuse that lie with the data and its sources.
#include <algorithm>
#include <string>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/gate/reasons.h"
#include "contracts/policy/provision.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_claims.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/stops/data_stops.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/model/content_keys.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts::gate {
namespace {

// Whether earlier content or a batch is given.
bool gives_other_content(const Question& question) {
    return !question.giving.content.empty() && question.giving.content != question.asset.content();
}

// Owners can let a source end, which must not take back what a product's buyers have paid for.
// An office's cancellation that has become final, or a freeze behind an expired certificate, shows only in the stops.
bool has_merely_ended(const Question& question, const std::string& code,
                      const wire::AssetRecord& source, Code refusal) {
    return (refusal == Code::kAssetCertificateExpired ||
            (refusal == Code::kAssetEnded && source.appeal_ends_ms() == 0)) &&
           std::ranges::count(
               standing_data_stops(question.view, question.context.time, keys::asset(code)),
               wire::CAUSE_HALT, &wire::DataStop::cause) == 0;
}

// No appeal brings back data that was given away meanwhile, so an allowed copy waits until none is possible.
Verdict require_decision_final(const Question& question) {
    const ReadView& view = question.view;
    const Context& context = question.context;
    const std::string& code = question.giving.asset;
    const Verdict appeal = require_no_appeal_possible(view, context, code);
    if (appeal.passed()) {
        return kPass;
    }
    // Once the copy's title is final, a later objector's chance to appeal stops no licence.
    const auto permit = peek<tables::CopyPermit>(view, code, in_hex(question.asset.content()));
    const bool is_final =
        permit &&
        context.time >= add_periods(view, context.chain.profile,
                                    TimeMs{find_statement(view, permit->statement())->made_ms()},
                                    parameter(view, context, Parameter::kAssetAppealPeriods));
    return is_final ? kPass : appeal;
}

Verdict check_consent_to(const Question& question, ByteView digest) {
    const std::string& code = question.giving.asset;
    if (question.asset.derived()) {
        SANQUAN_TRY_PASS(require_sources_not_withdrawn(question.view, question.context, code,
                                                       question.asset, digest));
    }
    return require_not_withdrawn(question.view, question.context, code, digest);
}

// A series outlives the stop of its first edition, so its own stop counts only where that edition is given.
Verdict check_edition(const Question& question) {
    const Giving& giving = question.giving;
    if (!giving.content.empty() && giving.way != Way::kEdition) {
        return require_released(question.view, giving.asset, giving.content);
    }
    const auto stop = peek<tables::DigestStopped>(
        question.view, in_hex(giving.content.empty() ? question.asset.content() : giving.content));
    return stop && (stop->asset() != giving.asset || !giving.content.empty())
               ? refuse(Code::kEditionStopped, {fact("asset", giving.asset)})
               : kPass;
}

}  // namespace

Question make_question(const ReadView& view, const Context& context, const Giving& giving,
                       const wire::AssetRecord& asset) {
    return {view,
            context,
            giving,
            asset,
            peek<tables::ContentTies>(view, giving.asset),
            asset.derived() ? sources_of_asset(view, giving.asset)
                            : std::vector<wire::AggregationInput>(),
            has_order_requirements(view, context)};
}

// Statements made under rules version 2 wrote no StopWatchRecord. An order finds them through its
// requirements, but a direct licence must always search for them here.
bool may_have_statements(const Question& question, ByteView watch) {
    return question.giving.way == Way::kFreeLicence || question.giving.way == Way::kPricedLicence ||
           exists(question.view, watch);
}

Verdict check_asset_stopped(const Question& question) {
    return certified(question.view, question.context, question.giving.asset, question.asset);
}

Verdict check_verdicts(const Question& question) {
    const std::string& code = question.giving.asset;
    SANQUAN_TRY_PASS(below_core(code, question.asset));
    SANQUAN_TRY_PASS(no_negative_review(code, question.asset));
    SANQUAN_TRY_PASS(no_inherited_ban(question.view, question.context, code, question.asset));
    SANQUAN_TRY_PASS(check_edition(question));
    return gives_other_content(question)
               ? digest_not_banned(question.view, question.context, Bytes(question.giving.content))
               : kPass;
}

Verdict check_source_stopped(const Question& question) {
    for (const wire::AggregationInput& input : question.sources) {
        const auto source = peek_asset(question.view, input.asset());
        const Verdict stop = certified(question.view, question.context, input.asset(), *source);
        if (stop.refused() &&
            !has_merely_ended(question, input.asset(), *source, stop.refusal().code)) {
            return refuse_source(input, stop.refusal().code);
        }
    }
    return kPass;
}

Verdict check_source_ended(const Question& question) {
    return sources_granted(question.view, question.context, question.sources,
                           question.giving.source_grants_max);
}

// An asset can be sold before it is prepared for the market.
Verdict check_cleared(const Question& question) {
    const Giving& giving = question.giving;
    if (giving.way == Way::kEdition &&
        is_only_entrusted(question.view, question.context, giving.asset)) {
        return kPass;
    }
    SANQUAN_TRY_PASS(grading_reviewed(giving.asset, question.asset));
    SANQUAN_TRY_PASS(
        foreign_sectors_reviewed(question.view, question.context, giving.asset, question.asset));
    return giving.way == Way::kSale
               ? kPass
               : ready_for_market(question.view, question.context, giving.asset, question.asset,
                                  giving.purposes);
}

// A withdrawal of consent waits for its deletion certificate, and leaves no watch.
Verdict check_asset_statements(const Question& question) {
    const std::string& code = question.giving.asset;
    return question.statements_can_stop &&
                   (question.asset.source_class() == wire::PERSONAL_DATA ||
                    may_have_statements(question, keys::stop_watch(keys::asset(code))))
               ? require_no_trade_stop(own_trade_stops(question.view, question.context, code, {}))
               : kPass;
}

Verdict check_title(const Question& question) {
    if (!question.ties) {
        return kPass;
    }
    const Giving& giving = question.giving;
    if (twin_rests(question.view, giving.asset, question.asset)) {
        const std::string lead = lead_of(question.view, giving.asset);
        const bool goes_to_its_owners =
            giving.way == Way::kSale &&
            share_of(*peek_asset(question.view, lead), giving.party) > 0;
        return goes_to_its_owners ? kPass
                                  : refuse_copy(giving.asset, lead, question.asset.content());
    }
    return question.ties->title() == wire::COPY_DECIDED ? require_decision_final(question) : kPass;
}

Verdict check_consent(const Question& question) {
    const wire::AssetRecord& asset = question.asset;
    if (question.ties || asset.derived() || asset.source_class() == wire::PERSONAL_DATA ||
        (question.statements_can_stop &&
         exists<tables::DigestWithdrawn>(question.view, in_hex(asset.content())))) {
        SANQUAN_TRY_PASS(check_consent_to(question, asset.content()));
    }
    return gives_other_content(question) ? check_consent_to(question, question.giving.content)
                                         : kPass;
}

Verdict check_inherited_statements(const Question& question) {
    return question.statements_can_stop && (question.ties || question.asset.derived())
               ? require_no_trade_stop(inherited_trade_stops(question.view, question.context,
                                                             question.giving.asset, question.asset))
               : kPass;
}

}  // namespace sanquan::contracts::gate
