#include "contracts/assets/record_verdicts.h"

#include <algorithm>
#include <utility>

#include "contracts/assets/freeze.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/stops/standing.h"

namespace sanquan::contracts {
namespace {

// BOUND: the earliest assets stay, because their verdicts reach furthest.
constexpr int kVerdictsPerContentMax = 16;

wire::AssetVerdict verdict_on(const ReadView& view, const Context& context, const std::string& code,
                              const wire::AssetRecord& asset) {
    wire::AssetVerdict verdict;
    verdict.set_asset(code);
    verdict.set_owner(std::max_element(asset.owners().begin(), asset.owners().end(),
                                       [](const auto& a, const auto& b) {
                                           return a.basis_points() < b.basis_points();
                                       })
                          ->organisation());
    verdict.set_since_ms(content_since(view, code, asset));
    if (asset.level_reviewed()) {
        verdict.set_level(asset.level());
    }
    const wire::ReviewMark* ethics = find_review(asset, wire::ETHICS);
    verdict.set_ethics_negative(ethics != nullptr && !ethics->passed());
    if (asset.status() == wire::ASSET_SUSPENDED && exists(view, keys::suspension(code))) {
        verdict.set_suspended_until_ms(suspension_end(view, code).value);
    }
    if (const auto freeze = active_freeze(view, context, keys::asset(code))) {
        verdict.set_frozen_until_ms(freeze_end(*freeze).value);
    }
    return verdict;
}

void drop_spent_verdicts(wire::ContentVerdictsRecord& verdicts, TimeMs now) {
    const auto is_spent = [&](const wire::AssetVerdict& verdict) {
        return verdict.level() <= wire::GENERAL && !verdict.ethics_negative() &&
               now.value >= std::max(verdict.suspended_until_ms(), verdict.frozen_until_ms());
    };
    auto& assets = *verdicts.mutable_assets();
    assets.erase(std::remove_if(assets.begin(), assets.end(), is_spent), assets.end());
    std::sort(assets.begin(), assets.end(), [](const auto& a, const auto& b) {
        return std::pair(a.since_ms(), a.asset()) < std::pair(b.since_ms(), b.asset());
    });
    if (assets.size() > kVerdictsPerContentMax) {
        assets.RemoveLast();
    }
    if (verdicts.security_level() == wire::GENERAL) {
        verdicts.clear_security_level();
    }
}

// A sector's authority speaks only for its own asset. These speak for every asset with the content.
bool judges_ethics_of_content(const ReadView& view, const Context& context) {
    return holds_role(view, context, context.sender, wire::INFORMATISATION_AUTHORITY) ||
           (context.has(Change::kStopsEnd) && has_group_signed(view, context));
}

template <typename Edit>
void update_verdicts(Overlay& overlay, const Context& context, const std::string& code,
                     const Edit& edit) {
    if (!context.has(Change::kVerdictsFollowContent)) {
        return;
    }
    const wire::AssetRecord asset = load_asset(overlay, code);
    if (asset.content().empty()) {
        return;
    }
    const Bytes key = keys::content_verdicts(asset.content());
    const auto before = load<wire::ContentVerdictsRecord>(overlay, key);
    auto verdicts = before.value_or(wire::ContentVerdictsRecord());
    auto& assets = *verdicts.mutable_assets();
    assets.erase(std::remove_if(assets.begin(), assets.end(),
                                [&](const auto& old) { return old.asset() == code; }),
                 assets.end());
    *assets.Add() = verdict_on(overlay, context, code, asset);
    edit(verdicts);
    drop_spent_verdicts(verdicts, context.time);
    if (verdicts.ByteSizeLong() > 0) {
        store(overlay, key, verdicts);
    } else if (before) {
        overlay.erase(key);
    }
}

}  // namespace

void record_verdicts(Overlay& overlay, const Context& context, const std::string& code) {
    update_verdicts(overlay, context, code, [](const wire::ContentVerdictsRecord& /*verdicts*/) {});
}

void record_verdicts_of_subject(Overlay& overlay, const Context& context, ByteView subject) {
    if (const ByteView code = stopped_asset(subject); !code.empty()) {
        record_verdicts(overlay, context, std::string(code));
    }
}

void record_security_grading(Overlay& overlay, const Context& context,
                             const wire::ReviewGrading& grading) {
    if (!context.has(Change::kVerdictsFollowContent)) {
        return;
    }
    update_verdicts(overlay, context, grading.asset(), [&](wire::ContentVerdictsRecord& verdicts) {
        verdicts.set_security_level(grading.level());
        for (wire::AssetVerdict& verdict : *verdicts.mutable_assets()) {
            verdict.clear_level();
        }
    });
    wire::DowngradeRecord downgrade;
    downgrade.set_sources_level(highest_input_level(overlay, grading.asset()));
    const Bytes key = keys::downgrade(grading.asset());
    if (grading.level() < downgrade.sources_level()) {
        store(overlay, key, downgrade);
    } else if (exists(overlay, key)) {
        overlay.erase(key);
    }
}

void record_content_review(Overlay& overlay, const Context& context,
                           const wire::RecordReview& review) {
    update_verdicts(overlay, context, review.asset(), [&](wire::ContentVerdictsRecord& verdicts) {
        if (review.kind() == wire::SECRECY) {
            verdicts.set_secrecy_negative(!review.passed());
        } else if (review.kind() == wire::SECURITY_REVIEW) {
            verdicts.set_security_negative(!review.passed());
        } else if (review.kind() == wire::ETHICS && review.passed() &&
                   judges_ethics_of_content(overlay, context)) {
            for (wire::AssetVerdict& verdict : *verdicts.mutable_assets()) {
                verdict.clear_ethics_negative();
            }
        }
    });
}

Outcome flag_same_content(Overlay& overlay, const Context& context, Outcome outcome) {
    if (!context.has(Change::kVerdictsFollowContent)) {
        return outcome;
    }
    const wire::AssetRecord asset = load_asset(overlay, outcome.subject);
    if (asset.content().empty()) {
        return outcome;
    }
    const Bytes key = keys::content(asset.content());
    const auto first = load<wire::DatasetIdRecord>(overlay, key);
    if (first && first->asset() == outcome.subject) {
        return outcome;
    }
    if (first && !has_ended(load_asset(overlay, first->asset()).status())) {
        outcome.facts.push_back(fact("same_content_as", first->asset()));
    } else if (!asset.certificate().empty()) {
        wire::DatasetIdRecord claim;
        claim.set_asset(outcome.subject);
        store(overlay, key, claim);
    }
    return outcome;
}

}  // namespace sanquan::contracts
