#include "contracts/policy/stand_ins.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/core/running_periods.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {
namespace {

template <typename Record>
std::uint64_t recorded_ms(const ReadView& view, ByteView key) {
    return load<Record>(view, key).value_or(Record()).time_ms();
}

}  // namespace

bool stands_in(const ReadView& view, const Context& context, std::string_view matter, TimeMs asked,
               std::string_view sector) {
    const auto is_named = [&](wire::Role role, std::string_view scope = {}) {
        const std::string entry = std::string(matter).append(".").append(keys::word(role));
        return holds_role(view, context, context.sender, role, scope) &&
               (!context.has(Change::kRuleRows) ||
                require_listed(view, context, "stand-in", entry, sector).passed());
    };
    return context.time >= period_end(view, context, Parameter::kReviewPeriods, asked) &&
           (is_named(wire::INFORMATISATION_AUTHORITY) || is_named(wire::LEADING_GROUP) ||
            is_named(wire::SECTOR_AUTHORITY, sector));
}

std::optional<TimeMs> review_asked(const ReadView& view, const Context& context,
                                   std::string_view code, const wire::AssetRecord& asset,
                                   wire::ReviewKind kind) {
    if ((kind != wire::SECRECY && kind != wire::SECURITY_REVIEW) ||
        asset.stage() < wire::PROCESSED || !policy_applies(view, context.height)) {
        return std::nullopt;
    }
    const wire::AssetRecord judged = with_all_verdicts(view, context, code, asset);
    if (no_negative_review(code, judged).refused()) {
        return std::nullopt;
    }
    const wire::ReviewMark* last = find_review(asset, kind);
    const auto asked_ms = std::max<std::uint64_t>(
        {last == nullptr ? 0 : last->valid_until_ms(),
         recorded_ms<wire::ProcessingRecord>(view, keys::processing(code, asset.processings())),
         recorded_ms<wire::NotNeededRecord>(view,
                                            keys::not_needed(code, name_of(wire::PROCESSED)))});
    if (kind == wire::SECRECY) {
        return TimeMs{asked_ms};
    }
    // A rise in level has no time on record, but it reopens the secrecy review. This clock therefore starts after that review.
    const wire::ReviewMark* secrecy = find_review(asset, wire::SECRECY);
    if (secrecy == nullptr || context.time.value >= secrecy->valid_until_ms() ||
        static_cast<std::uint64_t>(asset.level()) <
            parameter(view, context, Parameter::kSecurityReviewLevel)) {
        return std::nullopt;
    }
    return TimeMs{std::max(asked_ms, recorded_ms<wire::ReviewRecord>(
                                         view, keys::review(code, name_of(wire::SECRECY), {})))};
}

bool replaces_silent_reviewer(const ReadView& view, const Context& context, std::string_view code,
                              const wire::AssetRecord& asset, wire::ReviewKind kind) {
    const auto asked = review_asked(view, context, code, asset, kind);
    return asked &&
           stands_in(view, context, kind == wire::SECRECY ? "secrecy-review" : "security-review",
                     *asked, sector_of(code));
}

bool replaces_silent_exchange(const ReadView& view, const Context& context,
                              const wire::ListingRecord& listing) {
    return policy_applies(view, context.height) && context.sender != listing.seller() &&
           stands_in(view, context, "listing-check", TimeMs{listing.created_ms()},
                     listing.sector()) &&
           share_of(load_asset(view, listing.terms().asset()), context.sender) == 0;
}

}  // namespace sanquan::contracts
