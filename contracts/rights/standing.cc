#include "contracts/rights/standing.h"

#include <cstdint>
#include <limits>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/rights/asset_life_cycle.h"
#include "contracts/rights/asset_records.h"

namespace sanquan::contracts {

TimeMs suspension_end(const ReadView& view, std::string_view code) {
    const auto term = peek<wire::FreezeRecord>(view, keys::suspension(code));
    return term ? freeze_end(*term) : TimeMs{std::numeric_limits<std::uint64_t>::max()};
}

bool has_lapsed(const ReadView& view, TimeMs now, std::string_view code,
                const wire::AssetRecord& asset) {
    return asset.status() == wire::ASSET_SUSPENDED && now >= suspension_end(view, code);
}

void resume(wire::AssetRecord& asset) {
    if (asset.open_objections() > 0) {
        asset.set_status(wire::ASSET_OBJECTED);
        return;
    }
    asset.set_status(asset.status_before());
    asset.clear_status_before();
}

wire::AssetRecord load_asset_now(const ReadView& view, const Context& context,
                                 std::string_view code) {
    wire::AssetRecord asset = load_asset(view, code);
    if (has_lapsed(view, context.time, code, asset)) {
        resume(asset);
    }
    return asset;
}

bool use_goes_on(const ReadView& view, std::string_view code, const wire::AssetRecord& asset) {
    if (asset.status() != wire::ASSET_OBJECTED || !is_certified(asset.status_before())) {
        return false;
    }
    const auto dismissals = peek<wire::DismissalsRecord>(view, keys::dismissals(code));
    return dismissals && dismissals->open_appeals() == asset.open_objections();
}

Verdict require_no_appeal_possible(const ReadView& view, const Context& context,
                                   std::string_view code) {
    if (!context.has(Change::kDismissedObjectorsStopNoUse)) {
        return kPass;
    }
    const auto dismissals = peek<wire::DismissalsRecord>(view, keys::dismissals(code));
    if (!dismissals || dismissals->not_appealed() == 0 ||
        context.time.value >= dismissals->appeal_ends_ms()) {
        return kPass;
    }
    return refuse(Code::kAppealPossible, {fact("asset", code), fact("now", context.time)},
                  {fact("not_before", TimeMs{dismissals->appeal_ends_ms()})});
}

std::optional<Bytes> LicenseeView::get(ByteView key) const {
    if (is_delivered_ && key.starts_with(keys::content_verdicts(""))) {
        return std::nullopt;
    }
    constexpr ByteView kAssets = "asset/";
    std::optional<Bytes> stored = state_.get(key);
    if (!stored || !key.starts_with(kAssets) ||
        !context_.has(Change::kDismissedObjectorsStopNoUse)) {
        return stored;
    }
    const ByteView code = key.substr(kAssets.size());
    wire::AssetRecord asset;
    SANQUAN_ASSERT(asset.ParseFromString(*stored));
    if (has_lapsed(state_, context_.time, code, asset)) {
        resume(asset);
    }
    if (!use_goes_on(state_, code, asset)) {
        return stored;
    }
    asset.set_status(asset.status_before());
    return encode(asset);
}

}  // namespace sanquan::contracts
