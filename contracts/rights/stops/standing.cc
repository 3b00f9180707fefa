#include "contracts/rights/stops/standing.h"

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
    const auto dismissals = peek<tables::Dismissals>(view, code);
    return dismissals && dismissals->open_appeals() == asset.open_objections();
}

Verdict require_no_appeal_possible(const ReadView& view, const Context& context,
                                   std::string_view code) {
    if (!context.has(Change::kDismissedObjectorsStopNoUse)) {
        return kPass;
    }
    const auto dismissals = peek<tables::Dismissals>(view, code);
    if (!dismissals || dismissals->not_appealed() == 0 ||
        context.time.value >= dismissals->appeal_ends_ms()) {
        return kPass;
    }
    return refuse(Code::kAppealPossible, {fact("asset", code), fact("now", context.time)},
                  {fact("not_before", TimeMs{dismissals->appeal_ends_ms()})});
}

SharedValue LicenseeView::look_up(RecordKey key) const {
    if (is_delivered_ && key.table == StateTable::kDigestVerdicts) {
        return nullptr;
    }
    SharedValue stored = state_.look_up(key);
    if (!stored || key.table != StateTable::kAsset ||
        !context_.has(Change::kDismissedObjectorsStopNoUse)) {
        return stored;
    }
    const auto record = parsed_in<wire::AssetRecord>(*stored);
    if (record->status() != wire::ASSET_SUSPENDED && record->status() != wire::ASSET_OBJECTED) {
        return stored;
    }
    wire::AssetRecord asset = *record;
    if (has_lapsed(state_, context_.time, key.id, asset)) {
        resume(asset);
    }
    if (!use_goes_on(state_, key.id, asset)) {
        return stored;
    }
    asset.set_status(asset.status_before());
    return value_from(encode(asset));
}

}  // namespace sanquan::contracts
