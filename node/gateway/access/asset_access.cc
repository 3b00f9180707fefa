#include "node/gateway/access/asset_access.h"

#include <algorithm>

#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"

namespace sanquan::node {

Result<wire::AssetRecord> load_asset(const StateSnapshot& state, const std::string& code) {
    SANQUAN_TRY(parse_asset_code(code));
    const auto bytes = state.view->get(keys::asset(code));
    if (!bytes) {
        return fail(Code::kNotFound, "asset " + code);
    }
    return decode<wire::AssetRecord>(*bytes, limits::kStateValueBytesMax);
}

bool sees_asset(const StateSnapshot& state, const std::string& code, const wire::AssetRecord& asset,
                const MaybeViewer& viewer) {
    if (!viewer) {
        return false;
    }
    return viewer->sees_everything || names(asset, viewer->organisation) ||
           has_role(state, viewer->organisation, wire::SECTOR_AUTHORITY,
                    std::string(sector_of(code)));
}

bool sees_any_asset(const StateSnapshot& state, const std::set<std::string>& subjects,
                    const MaybeViewer& viewer) {
    return std::any_of(subjects.begin(), subjects.end(), [&](const std::string& subject) {
        const auto asset = load_asset(state, subject);
        return asset && sees_asset(state, subject, *asset, viewer);
    });
}

bool may_list(const wire::AssetRecord& asset, const MaybeViewer& viewer) {
    return viewer.has_value() || asset.access() == wire::PUBLIC;
}

Result<wire::AssetRecord> readable_asset(const StateSnapshot& state, const std::string& code,
                                         const MaybeViewer& viewer) {
    SANQUAN_TRY_ASSIGN(auto asset, load_asset(state, code));
    if (!may_list(asset, viewer)) {
        return fail(Code::kAuthenticationRequired, "this asset is not open");
    }
    return asset;
}

IsReadable listable_assets(const MaybeViewer& viewer) {
    if (viewer) {
        return is_public_record;
    }
    return [](const StateSnapshot&, const std::string&, const Bytes& value) {
        const auto asset = decode<wire::AssetRecord>(value, limits::kStateValueBytesMax);
        return asset && may_list(*asset, std::nullopt);
    };
}

}  // namespace sanquan::node
