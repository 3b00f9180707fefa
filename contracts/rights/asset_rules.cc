#include "contracts/rights/asset_rules.h"

#include <algorithm>
#include <array>

#include "contracts/core/checks.h"
#include "contracts/core/ethics_purposes.h"
#include "contracts/core/explain.h"
#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/odrl/odrl_constraint.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/base/amount.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {

namespace {

// Whether a purpose touches people closely enough to need an ethics review. A listed one covers what lies below it.
bool needs_ethics(const ReadView& view, const Context& context, std::string_view code,
                  const std::vector<std::string>& purposes) {
    const auto is_named = [&](std::string_view listed) {
        return std::ranges::any_of(purposes, [&](const std::string& purpose) {
            const auto relation = odrl::relate(odrl::Operand::kPurpose, purpose, listed);
            return relation == odrl::Relation::kSame || relation == odrl::Relation::kInside;
        });
    };
    if (std::ranges::any_of(kEthicsPurposes, is_named, &EthicsPurpose::code)) {
        return true;
    }
    if (purposes.empty() || !context.has(Change::kRuleRows)) {
        return false;
    }
    const auto added = or_blank(peek<tables::RuleIndex>(view, kPurposeTable));
    return std::any_of(added->keys().begin(), added->keys().end(), [&](const std::string& key) {
        return is_named(key) &&
               require_listed(view, context, kPurposeTable, key, sector_of(code)).passed();
    });
}

Verdict not_certified(std::string_view code, const wire::AssetRecord& asset) {
    return refuse(
        Code::kAssetNotCertified, {fact("asset", code), fact("status", name_of(asset.status()))},
        {fact("status", "CERTIFIED"), fact("certifiable_after", TimeMs{asset.notice_ends_ms()})});
}

Verdict review_in_force(const Context& context, std::string_view code,
                        const wire::AssetRecord& asset, wire::ReviewKind kind,
                        std::string_view sector = {}) {
    const wire::ReviewMark* mark = find_review(asset, kind, sector);
    if (mark != nullptr && mark->passed() && context.time.value < mark->valid_until_ms()) {
        return kPass;
    }
    std::vector<Fact> facts = {fact("asset", code), fact("review", name_of(kind))};
    if (!sector.empty()) {
        facts.push_back(fact("sector", sector));
    }
    if (mark == nullptr) {
        return refuse(Code::kReviewMissing, std::move(facts));
    }
    if (!mark->passed()) {
        return refuse(Code::kReviewNegative, std::move(facts));
    }
    facts.push_back(fact("ended", TimeMs{mark->valid_until_ms()}));
    facts.push_back(fact("now", context.time));
    return refuse(Code::kReviewExpired, std::move(facts));
}

Verdict reviews_in_force(const ReadView& view, const Context& context, std::string_view code,
                         const wire::AssetRecord& asset, const std::vector<std::string>& purposes) {
    SANQUAN_TRY_PASS(review_in_force(context, code, asset, wire::SECRECY));
    const auto from_level = parameter(view, context, Parameter::kSecurityReviewLevel);
    if (static_cast<std::uint64_t>(asset.level()) >= from_level) {
        SANQUAN_TRY_PASS(review_in_force(context, code, asset, wire::SECURITY_REVIEW));
    }
    if (needs_ethics(view, context, code, purposes)) {
        SANQUAN_TRY_PASS(review_in_force(context, code, asset, wire::ETHICS));
    }
    return kPass;
}

// A derived asset rests on every source, however far back: each grant live and none at core level,
// each foreign sector's review in force.
Verdict sources_live(const ReadView& view, const Context& context, std::string_view code,
                     const wire::AssetRecord& asset, std::size_t source_grants_max) {
    if (!asset.derived()) {
        return no_inherited_ban(view, context, code, asset);
    }
    SANQUAN_TRY_PASS(foreign_sectors_reviewed(view, context, code, asset));
    const auto sources = sources_of_asset(view, code);
    SANQUAN_TRY_PASS(sources_granted(view, context, sources, source_grants_max));
    Verdict inherited = no_inherited_ban(view, context, code, asset);
    if (inherited.passed() && context.has(Change::kVerdictsFollowContent)) {
        return kPass;  // it has read every source's level already
    }
    for (const wire::AggregationInput& source : sources) {
        const wire::Level level = load_asset(view, source.asset()).level();
        if (level >= wire::CORE) {
            return refuse(
                Code::kLevelCore,
                {fact("asset", code), fact("input", source.asset()), fact("level", name_of(level))},
                {fact("level_at_most", name_of(wire::IMPORTANT))});
        }
    }
    return inherited;
}

}  // namespace

std::uint32_t share_of(const wire::AssetRecord& asset, std::string_view organisation) {
    for (const wire::OwnershipShare& owner : asset.owners()) {
        if (owner.organisation() == organisation) {
            return owner.basis_points();
        }
    }
    return 0;
}

Verdict no_negative_review(std::string_view code, const wire::AssetRecord& asset) {
    for (const wire::ReviewMark& mark : asset.reviews()) {
        if (!mark.passed()) {
            return refuse(Code::kReviewNegative,
                          {fact("asset", code), fact("review", name_of(mark.kind()))});
        }
    }
    return kPass;
}

Verdict certified(const ReadView& view, const Context& context, std::string_view code,
                  const wire::AssetRecord& asset) {
    const wire::AssetStatus status =
        has_lapsed(view, context.time, code, asset)
            ? status_at(load_asset_now(view, context, code), context.time)
            : status_at(asset, context.time);
    const auto facts = [&] {
        return std::vector{fact("asset", code), fact("status", name_of(status))};
    };
    if (status == wire::ASSET_SUSPENDED) {
        return refuse(Code::kAssetSuspended, facts());
    }
    if (status == wire::ASSET_OBJECTED) {
        return refuse(Code::kAssetObjected, facts());
    }
    if (status == wire::ASSET_EXPIRED) {
        return refuse(Code::kAssetCertificateExpired, facts(),
                      {fact("before", TimeMs{asset.certificate_until_ms()}),
                       fact("certificate", "renewed by the sector's authority")});
    }
    if (has_ended(status)) {
        return refuse(Code::kAssetEnded, facts());
    }
    if (!is_certified(status)) {
        return not_certified(code, asset);
    }
    SANQUAN_TRY_PASS(require_not_frozen(view, context, keys::asset(code)));
    return content_not_stopped(view, context, code, asset);
}

Verdict certified(const ReadView& view, const Context& context, std::string_view code) {
    const auto asset = peek<tables::Asset>(view, code);
    return asset ? certified(view, context, code, *asset) : require_asset(view, code);
}

Verdict below_core(std::string_view code, const wire::AssetRecord& asset) {
    if (asset.level() >= wire::CORE) {
        return refuse(Code::kLevelCore,
                      {fact("asset", code), fact("level", name_of(asset.level()))},
                      {fact("level_at_most", name_of(wire::IMPORTANT))});
    }
    return kPass;
}

Verdict grading_reviewed(std::string_view code, const wire::AssetRecord& asset) {
    if (!asset.level_reviewed()) {
        return refuse(Code::kLevelNotReviewed,
                      {fact("asset", code), fact("level", name_of(asset.level()))},
                      {fact("operation", "review_grading")});
    }
    return kPass;
}

Verdict foreign_sectors_reviewed(const ReadView& view, const Context& context,
                                 std::string_view code, const wire::AssetRecord& asset) {
    if (!asset.derived()) {
        return kPass;
    }
    const auto derivation = peek_existing<tables::Derivation>(view, code);
    for (const std::string& sector : derivation->foreign_sectors()) {
        SANQUAN_TRY_PASS(review_in_force(context, code, asset, wire::SECTOR_REVIEW, sector));
    }
    return kPass;
}

Verdict ownership_tradable(const ReadView& view, const Context& context, std::string_view code) {
    SANQUAN_TRY_PASS(require_asset(view, code));
    return ownership_tradable(view, context, code, load_asset(view, code), kSourceGrantsMax);
}

Verdict ownership_tradable(const ReadView& view, const Context& context, std::string_view code,
                           const wire::AssetRecord& asset, std::size_t source_grants_max) {
    SANQUAN_TRY_PASS(certified(view, context, code, asset));
    SANQUAN_TRY_PASS(below_core(code, asset));
    SANQUAN_TRY_PASS(grading_reviewed(code, asset));
    SANQUAN_TRY_PASS(no_negative_review(code, asset));
    return sources_live(view, context, code, asset, source_grants_max);
}

Verdict tradable(const ReadView& view, const Context& context, std::string_view code,
                 const std::vector<std::string>& purposes) {
    SANQUAN_TRY_PASS(require_asset(view, code));
    const auto record = peek_asset(view, code);
    const wire::AssetRecord& asset = *record;
    SANQUAN_TRY_PASS(ownership_tradable(view, context, code, asset, kSourceGrantsMax));
    return ready_for_market(view, context, code, asset, purposes);
}

Verdict ready_for_market(const ReadView& view, const Context& context, std::string_view code,
                         const wire::AssetRecord& asset, const std::vector<std::string>& purposes) {
    if (asset.responsible_officer().empty()) {
        return refuse(Code::kNoResponsibleOfficer, {fact("asset", code)},
                      {fact("operation", "amend_asset")});
    }
    if (asset.stage() < wire::PROCESSED) {
        return refuse(Code::kStageOrder,
                      {fact("asset", code), fact("stage", name_of(asset.stage()))},
                      {fact("stage_at_least", name_of(wire::PROCESSED))});
    }
    if (asset.source_class() == wire::PERSONAL_DATA && !asset.desensitised()) {
        return refuse(Code::kDesensitisingMissing, {fact("asset", code)});
    }
    if (!may_inherit_verdicts(view, context, code, asset)) {
        return reviews_in_force(view, context, code, asset, purposes);
    }
    return reviews_in_force(view, context, code, with_all_verdicts(view, context, code, asset),
                            purposes);
}

Verdict ethics_reviewed(const ReadView& view, const Context& context, std::string_view code,
                        std::string_view purpose) {
    return needs_ethics(view, context, code, {std::string(purpose)})
               ? review_in_force(context, code, load_asset(view, code), wire::ETHICS)
               : kPass;
}

Verdict authority_of_sector(const ReadView& view, const Context& context,
                            std::string_view organisation, std::string_view sector) {
    if (holds_role(view, context, organisation, wire::SECTOR_AUTHORITY, sector)) {
        return kPass;
    }
    const auto record = peek<tables::Sector>(view, sector);
    const std::string lead = record ? record->lead() : std::string();
    return refuse(Code::kNotAssetAuthority,
                  {fact("organisation", organisation), fact("sector", sector)},
                  {fact("sector_authority", lead.empty() ? "none yet" : lead)});
}

bool is_sold(const ReadView& view, const Context& context, std::string_view code) {
    const auto grants = peek<tables::Grants>(view, code);
    return grants && (grants->open_deliveries() > 0 ||
                      context.time.value < sold_until(view, context, code, *grants));
}

std::vector<Fact> when_unsold(const ReadView& view, const Context& context, std::string_view code) {
    const auto grants = load_existing<wire::GrantIndexRecord>(view, keys::grants(code));
    return {fact("open_deliveries", std::uint64_t{0}),
            fact("not_before", TimeMs{sold_until(view, context, code, grants)})};
}

Verdict impartial_authority(const ReadView& view, const Context& context, std::string_view code,
                            const wire::AssetRecord& asset) {
    const std::string& sender = context.sender;
    if (share_of(asset, sender) > 0) {
        return refuse(Code::kNotAssetAuthority,
                      {fact("organisation", sender), fact("owner", "yes")},
                      {fact("organisation", "an authority that owns no part of the asset")});
    }
    const auto is_authority = [&](const std::string& organisation) {
        return holds_role(view, context, organisation, wire::INFORMATISATION_AUTHORITY) ||
               holds_role(view, context, organisation, wire::SECTOR_AUTHORITY, sector_of(code));
    };
    const bool stands_in =
        holds_role(view, context, sender, wire::LEADING_GROUP) &&
        std::any_of(asset.owners().begin(), asset.owners().end(),
                    [&](const auto& owner) { return is_authority(owner.organisation()); });
    return stands_in || is_authority(sender)
               ? kPass
               : authority_of_sector(view, context, sender, sector_of(code));
}

Verdict assessor(const ReadView& view, const Context& context, std::string_view code,
                 const wire::AssetRecord& asset) {
    const std::string_view sector = sector_of(code);
    const bool is_biased =
        std::any_of(asset.owners().begin(), asset.owners().end(), [&](const auto& owner) {
            return holds_role(view, context, owner.organisation(), wire::SECTOR_AUTHORITY, sector);
        });
    return is_biased ? impartial_authority(view, context, code, asset)
                     : authority_of_sector(view, context, context.sender, sector);
}

void advance_stage(Overlay& overlay, std::string_view code, wire::Stage stage) {
    wire::AssetRecord asset = load_asset(overlay, code);
    SANQUAN_ASSERT(asset.stage() == stage || static_cast<int>(asset.stage()) + 1 == stage);
    if (asset.stage() != stage) {
        asset.set_stage(stage);
        store(overlay, keys::asset(code), asset);
    }
}

void transfer_ownership(Overlay& overlay, std::string_view code, wire::AssetRecord asset,
                        const std::string& buyer) {
    if (asset.status() == wire::ASSET_SUSPENDED) {  // the sale passed, so the suspension has lapsed
        resume(asset);
    }
    SANQUAN_ASSERT(is_certified(asset.status()));
    asset.clear_owners();
    wire::OwnershipShare& owner = *asset.add_owners();
    owner.set_organisation(buyer);
    owner.set_basis_points(kBasisPointsWhole);
    asset.set_status(wire::ASSET_TRANSFERRED);
    store_shared(overlay, keys::asset(code), std::move(asset));
}

Verdict require_franchise(const ReadView& view, const Context& context, std::string_view sector,
                          const std::string& seller) {
    const auto record = peek<tables::Sector>(view, sector);
    if (!record) {
        return kPass;
    }
    for (const auto& id : record->franchises()) {
        const auto franchise = peek<tables::Franchise>(view, id);
        if (franchise && franchise->exclusive() && franchise->platform() != seller &&
            context.time.value >= franchise->valid_from_ms() &&
            context.time.value < franchise->valid_until_ms()) {
            return refuse(Code::kFranchiseNeeded,
                          {fact("sector", sector), fact("seller", seller), fact("franchise", id)},
                          {fact("seller", franchise->platform())});
        }
    }
    return kPass;
}

Verdict require_no_judge(const ReadView& view, const Context& context, const std::string& code,
                         const std::string& seller) {
    const bool is_judge =
        holds_role(view, context, seller, wire::SECTOR_AUTHORITY, sector_of(code)) ||
        holds_role(view, context, seller, wire::SECRECY_AUTHORITY) ||
        holds_role(view, context, seller, wire::CYBER_SECURITY_AUTHORITY) ||
        holds_role(view, context, seller, wire::INFORMATISATION_AUTHORITY);
    return is_judge && share_of(*peek_asset(view, code), seller) == 0
               ? refuse(Code::kRolesIncompatible,
                        {fact("seller", seller), fact("sector", sector_of(code))})
               : kPass;
}

}  // namespace sanquan::contracts
