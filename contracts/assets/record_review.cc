// RecordReview 审查: secrecy, security, ethics, and the review by a foreign sector whose data went
// into the asset. A sector that stays silent for the review period leaves its review to the asset's own
// sector, which leads (rows 63 and 73 of the mission); its word counts again as soon as it is given.
#include <array>

#include "contracts/assets/record_verdicts.h"
#include "contracts/assets/series_reviews.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/policy/api_routes.h"
#include "contracts/policy/stand_ins.h"
#include "contracts/rights/as_seen.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {

namespace {

// Whether a foreign sector has let the review period pass since it was asked: when the asset was
// derived, or when its last review ended, by time or by a material change. A negative one stands.
bool is_silent(const wire::RecordReview& operation, const Context& context, const ReadView& view) {
    const auto derivation = load<wire::DerivationRecord>(view, keys::derivation(operation.asset()));
    if (!derivation) {
        return false;
    }
    const wire::AssetRecord asset = load_asset(view, operation.asset());
    const auto* last = find_review(asset, wire::SECTOR_REVIEW, operation.sector());
    const TimeMs asked{last == nullptr ? derivation->time_ms() : last->valid_until_ms()};
    return (last == nullptr || last->passed()) &&
           stands_in(view, context, "sector-review", asked, sector_of(operation.asset()));
}

bool is_reviewer(const wire::RecordReview& operation, const Context& context,
                 const ReadView& view) {
    const auto holds = [&](wire::Role role) {
        return holds_role(view, context, context.sender, role);
    };
    const auto speaks_for = [&](std::string_view sector) {
        return authority_of_sector(view, context, context.sender, sector).passed();
    };
    switch (operation.kind()) {
        case wire::SECRECY:
            return holds(wire::SECRECY_AUTHORITY);
        case wire::SECURITY_REVIEW:
            return holds(wire::CYBER_SECURITY_AUTHORITY);
        case wire::ETHICS:
            return holds(wire::INFORMATISATION_AUTHORITY) ||
                   speaks_for(sector_of(operation.asset()));
        case wire::SECTOR_REVIEW:
            return speaks_for(operation.sector());
        case wire::REVIEW_KIND_UNSPECIFIED:
        case wire::ReviewKind_INT_MIN_SENTINEL_DO_NOT_USE_:
        case wire::ReviewKind_INT_MAX_SENTINEL_DO_NOT_USE_:
            break;
    }
    return false;
}

bool reviews_as_stand_in(const wire::RecordReview& operation, const wire::AssetRecord& asset,
                         const Context& context, const ReadView& view) {
    if (operation.kind() != wire::SECTOR_REVIEW) {
        return replaces_silent_reviewer(view, context, operation.asset(), asset, operation.kind());
    }
    return authority_of_sector(view, context, context.sender, sector_of(operation.asset()))
               .passed() &&
           is_silent(operation, context, view);
}

// A review's form may set a shorter term than the parameter does.
Verdict check_review_form(const wire::RecordReview& operation, const Context& context,
                          const ReadView& view) {
    constexpr auto kForms = std::to_array<std::string_view>(
        {"secrecy-review", "security-review", "ethics-review", "sector-review"});
    const std::string_view name =
        kForms[static_cast<std::size_t>(operation.kind() - wire::SECRECY)];
    const auto row = find_row(view, context.height, kFormTable, name);
    if (!row || !operation.passed()) {
        return kPass;
    }
    const wire::Form& form = row->form();
    const TimeMs latest{context.time.value + form.term_ms_max()};
    return form.term_ms_max() == 0 || operation.valid_until_ms() <= latest.value
               ? kPass
               : refuse(Code::kReviewTermInvalid, {fact("form", name)},
                        {fact("valid_until", latest)});
}

bool is_source_sector(const wire::RecordReview& operation, const ReadView& view) {
    const auto derivation = load<wire::DerivationRecord>(view, keys::derivation(operation.asset()));
    if (!derivation) {
        return false;
    }
    for (const std::string& sector : derivation->foreign_sectors()) {
        if (sector == operation.sector()) {
            return true;
        }
    }
    return false;
}

Verdict check_term(const wire::RecordReview& operation, const Context& context,
                   const ReadView& view) {
    const auto longest = parameter(view, context, Parameter::kReviewTermMsMax);
    const std::uint64_t now = context.time.value;
    if (!operation.passed() ||
        (operation.valid_until_ms() > now && operation.valid_until_ms() - now <= longest)) {
        return kPass;
    }
    return refuse(
        Code::kReviewTermInvalid,
        {fact("valid_until", TimeMs{operation.valid_until_ms()}), fact("now", context.time)},
        {parameter_fact(view, context, Parameter::kReviewTermMsMax)});
}

}  // namespace

Verdict RecordReviewContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.kind() < wire::SECRECY || operation.kind() > wire::SECTOR_REVIEW) {
        return refuse(Code::kBadChoice, {fact("field", "kind")});
    }
    if ((operation.kind() == wire::SECTOR_REVIEW) == operation.sector().empty()) {
        return refuse(Code::kBadChoice, {fact("field", "sector")},
                      {fact("sector", "named in a SECTOR_REVIEW and in no other")});
    }
    if (!operation.passed() || !operation.reason().empty()) {
        SANQUAN_TRY_PASS(check_reason(operation.reason()));
    }
    return check_digest("evidence", operation.evidence());
}

Verdict RecordReviewContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Operation& operation = stage.operation;
    SANQUAN_TRY_PASS(require_asset(view, operation.asset()));
    const wire::AssetRecord asset = load_asset(view, operation.asset());
    // Nobody reviews what is its own.
    if (share_of(asset, stage.context.sender) > 0 ||
        !(is_reviewer(operation, stage.context, view) ||
          reviews_as_stand_in(operation, asset, stage.context, view))) {
        return refuse(Code::kNotReviewAuthority, {fact("sender", stage.context.sender),
                                                  fact("review", name_of(operation.kind()))});
    }
    if (operation.kind() == wire::SECTOR_REVIEW && !is_source_sector(operation, view)) {
        return refuse(Code::kNoSuchSource,
                      {fact("asset", operation.asset()), fact("sector", operation.sector())});
    }
    if (has_ended(asset.status())) {
        return refuse(Code::kAssetEnded, {fact("status", name_of(asset.status()))});
    }
    // Earlier programs name the asset without its routes.
    if (Verdict seen =
            require_as_seen(view, stage.context.chain, operation.asset(), operation.seen());
        seen.refused() &&
        operation.seen() != present_routes_as_seen(view, stage.context, operation.asset()).view()) {
        return seen;
    }
    SANQUAN_TRY_PASS(check_term(operation, stage.context, view));
    return stage.context.has(Change::kRuleRows) ? check_review_form(operation, stage.context, view)
                                                : kPass;
}

Outcome RecordReviewContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Operation& operation = stage.operation;
    wire::ReviewMark mark;
    mark.set_kind(operation.kind());
    mark.set_passed(operation.passed());
    mark.set_valid_until_ms(operation.passed() ? operation.valid_until_ms() : 0);
    mark.set_sector(operation.sector());
    wire::AssetRecord asset = load_asset(overlay, operation.asset());
    set_review(asset, mark);
    store(overlay, keys::asset(operation.asset()), asset);

    wire::ReviewRecord review;
    review.set_passed(operation.passed());
    review.set_evidence(operation.evidence());
    review.set_valid_until_ms(mark.valid_until_ms());
    review.set_reason(operation.reason());
    review.set_reviewer(stage.context.sender);
    review.set_time_ms(stage.context.time.value);
    store(overlay, keys::review(operation.asset(), name_of(operation.kind()), operation.sector()),
          review);
    // A stand-in passes one asset, and never lifts an authority's verdict on the content.
    if (!operation.passed() || operation.kind() == wire::SECTOR_REVIEW ||
        is_reviewer(operation, stage.context, overlay)) {
        record_content_review(overlay, stage.context, operation);
    }
    note_series_review(overlay, stage.context, operation);
    return {operation.asset(),
            {fact("review", name_of(operation.kind())),
             fact("passed", operation.passed() ? "yes" : "no")}};
}

}  // namespace sanquan::contracts
