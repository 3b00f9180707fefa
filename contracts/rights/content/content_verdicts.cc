#include "contracts/rights/content/content_verdicts.h"

#include <algorithm>
#include <limits>
#include <optional>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/trivial_content.h"
#include "contracts/rights/sources.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::contracts {
namespace {

bool is_frozen_for_all_sectors(const ReadView& view, const Context& context,
                               std::string_view code) {
    const auto freeze = active_freeze(view, context, keys::asset(code));
    return freeze && (holds_role(view, context, freeze->by(), wire::SECRECY_AUTHORITY) ||
                      holds_role(view, context, freeze->by(), wire::CYBER_SECURITY_AUTHORITY) ||
                      holds_role(view, context, freeze->by(), wire::INFORMATISATION_AUTHORITY));
}

// An authority can register a copy in anybody's name, and that must not take it beyond its sector.
bool is_own_copy(const ReadView& view, const Context& context, std::string_view code,
                 const wire::AssetRecord& asset, const wire::AssetVerdict& copy) {
    if (share_of(asset, copy.owner()) == 0) {
        return false;
    }
    return sector_of(code) == sector_of(copy.asset()) ||
           is_frozen_for_all_sectors(view, context, copy.asset()) ||
           share_of(asset, load_existing<wire::DatasetRecord>(view, keys::dataset(copy.asset()))
                               .registered_by()) > 0;
}

// The verdicts on the asset's content, without its own and those that spare it.
std::optional<wire::ContentVerdictsRecord> verdicts_reaching(const ReadView& view,
                                                             const Context& context,
                                                             std::string_view code,
                                                             const wire::AssetRecord& asset) {
    if (!context.has(Change::kVerdictsFollowContent) || asset.content().empty()) {
        return std::nullopt;
    }
    const auto all = peek<tables::DigestVerdicts>(view, in_hex(asset.content()));
    if (!all) {
        return std::nullopt;
    }
    std::optional verdicts(*all);
    const auto spares = [&](const wire::AssetVerdict& other) {
        return !verdict_reaches(view, context, code, asset, other);
    };
    auto& others = *verdicts->mutable_assets();
    others.erase(std::remove_if(others.begin(), others.end(), spares), others.end());
    return verdicts;
}

void mark_negative(wire::AssetRecord& asset, wire::ReviewKind kind) {
    wire::ReviewMark mark;
    mark.set_kind(kind);
    set_review(asset, mark);
}

// A product inherits the levels and negative reviews of its sources, except where an authority has
// judged the product itself to be harmless.
void inherit_from_sources(const ReadView& view, const Context& context, std::string_view code,
                          wire::AssetRecord& product) {
    const auto derivation = load_existing<wire::DerivationRecord>(view, keys::derivation(code));
    const auto sources = sources_of(view, derivation.inputs());
    SANQUAN_ASSERT(sources.has_value());  // the derivation was refused otherwise
    wire::Level highest = wire::GENERAL;
    for (const wire::AggregationInput& input : *sources) {
        wire::AssetRecord source = load_asset(view, input.asset());
        inherit_verdicts(view, context, input.asset(), source);
        highest = std::max(highest, source.level());
        for (const wire::ReviewMark& mark : source.reviews()) {
            if (mark.passed() || mark.kind() == wire::SECTOR_REVIEW) {
                continue;
            }
            const std::string_view kind = name_of(mark.kind());
            const auto own = peek<wire::ReviewRecord>(view, keys::review(code, kind));
            const auto refusal = peek<wire::ReviewRecord>(view, keys::review(input.asset(), kind));
            if (!own || (refusal && own->time_ms() <= refusal->time_ms())) {
                mark_negative(product, mark.kind());
            }
        }
    }
    if (highest <= product.level()) {
        return;
    }
    const auto downgrade = peek<tables::Downgrade>(view, code);
    if (highest == wire::CORE || !downgrade || downgrade->sources_level() < highest) {
        product.set_level(highest);
    }
}

Verdict not_banned(std::string_view code, const wire::AssetRecord& asset) {
    if (asset.level() >= wire::CORE) {
        return refuse(Code::kLevelCore,
                      {fact("asset", code), fact("level", name_of(asset.level()))},
                      {fact("level_at_most", name_of(wire::IMPORTANT))});
    }
    return no_negative_review(code, asset);
}

}  // namespace

std::uint64_t content_since(const ReadView& view, std::string_view code,
                            const wire::AssetRecord& asset) {
    if (const auto last =
            peek<wire::ProcessingRecord>(view, keys::processing(code, asset.processings()))) {
        return last->time_ms();
    }
    const auto dataset = peek<tables::Dataset>(view, code);
    return dataset ? dataset->registered_ms() : std::numeric_limits<std::uint64_t>::max();
}

bool verdict_reaches(const ReadView& view, const Context& context, std::string_view code,
                     const wire::AssetRecord& asset, const wire::AssetVerdict& other) {
    return other.asset() != code && (content_since(view, code, asset) > other.since_ms() ||
                                     is_own_copy(view, context, code, asset, other));
}

Verdict content_not_stopped(const ReadView& view, const Context& context, std::string_view code,
                            const wire::AssetRecord& asset) {
    const auto verdicts = verdicts_reaching(view, context, code, asset);
    if (!verdicts) {
        return kPass;
    }
    for (const wire::AssetVerdict& other : verdicts->assets()) {
        const TimeMs until{std::max(other.suspended_until_ms(), other.frozen_until_ms())};
        if (context.time < until) {
            const bool suspended = context.time.value < other.suspended_until_ms();
            return refuse(suspended ? Code::kAssetSuspended : Code::kSubjectFrozen,
                          {fact("same_content_as", other.asset())}, {fact("after", until)});
        }
    }
    return kPass;
}

void inherit_verdicts(const ReadView& view, const Context& context, std::string_view code,
                      wire::AssetRecord& asset) {
    const auto verdicts = verdicts_reaching(view, context, code, asset);
    if (!verdicts) {
        return;
    }
    asset.set_security_level(std::max(asset.security_level(), verdicts->security_level()));
    asset.set_level(std::max(asset.level(), verdicts->security_level()));
    if (verdicts->secrecy_negative()) {
        mark_negative(asset, wire::SECRECY);
    }
    if (verdicts->security_negative()) {
        mark_negative(asset, wire::SECURITY_REVIEW);
    }
    for (const wire::AssetVerdict& other : verdicts->assets()) {
        asset.set_level(std::max(asset.level(), other.level()));
        if (other.ethics_negative()) {
            mark_negative(asset, wire::ETHICS);
        }
    }
}

bool may_inherit_verdicts(const ReadView& view, const Context& context, std::string_view code,
                          const wire::AssetRecord& asset) {
    return context.has(Change::kVerdictsFollowContent) &&
           (asset.derived() || verdicts_reaching(view, context, code, asset));
}

wire::AssetRecord with_all_verdicts(const ReadView& view, const Context& context,
                                    std::string_view code, wire::AssetRecord asset) {
    inherit_verdicts(view, context, code, asset);
    if (asset.derived() && context.has(Change::kVerdictsFollowContent)) {
        inherit_from_sources(view, context, code, asset);
    }
    return asset;
}

Verdict no_inherited_ban(const ReadView& view, const Context& context, std::string_view code,
                         const wire::AssetRecord& asset) {
    if (!may_inherit_verdicts(view, context, code, asset)) {
        return kPass;
    }
    Verdict verdict = not_banned(code, with_all_verdicts(view, context, code, asset));
    if (verdict.refused()) {
        verdict.refusal().facts.push_back(
            fact("because", "a verdict on the same content or on a source"));
    }
    return verdict;
}

Verdict may_reach(const ReadView& view, const Context& context, std::string_view code,
                  std::string_view user) {
    if (!context.has(Change::kVerdictsFollowContent)) {
        return kPass;
    }
    const wire::AssetRecord asset = load_asset(view, code);
    if (share_of(asset, user) > 0) {
        return kPass;
    }
    SANQUAN_TRY_PASS(not_banned(code, asset));
    if (asset.source_class() == wire::PERSONAL_DATA && !asset.desensitised()) {
        return refuse(Code::kDesensitisingMissing, {fact("asset", code)},
                      {fact("step", "STEP_DESENSITISING")});
    }
    return no_inherited_ban(view, context, code, asset);
}

Verdict verdicts_allow_use(const ReadView& view, const Context& context,
                           const wire::GrantRecord& licence) {
    return licence.order().empty() ? may_reach(view, context, licence.asset(), licence.holder())
                                   : kPass;
}

Verdict digest_not_banned(const ReadView& view, const Context& context, const Bytes& digest) {
    if (exists<tables::DigestStopped>(view, in_hex(digest))) {
        return refuse(Code::kEditionStopped, {hex_fact("content", digest)});
    }
    if (is_trivial_content(context, digest)) {
        return kPass;  // the stop of one empty file must not bar everybody's quiet day
    }
    wire::AssetRecord data;
    data.set_content(digest);
    SANQUAN_TRY_PASS(content_not_stopped(view, context, kNewcomer, data));
    return no_inherited_ban(view, context, kNewcomer, data);
}

}  // namespace sanquan::contracts
