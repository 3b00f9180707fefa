#include "node/gateway/views/own_grants.h"

#include "contracts/core/records.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/views/readable_records.h"
#include "node/gateway/views/viewer.h"

namespace sanquan::node {

Result<OwnGrants> find_own_grants(const ReadView& now, const Call& call, const std::string& asset,
                                  const std::string& organisation) {
    const bool only_held = !call.parameter("holder").value_or("").empty();
    const auto is_own = [&](const std::string& id) {
        const auto grant = contracts::load<wire::GrantRecord>(now, keys::grant(id));
        return grant && grant->asset() == asset &&
               (only_held ? grant->holder() == organisation : names(*grant, organisation));
    };
    auto after = call.parameter("cursor");
    if (after && !is_own(*after)) {
        return tl::unexpected(bad_cursor());
    }
    OwnGrants own;
    if (only_held && !now.get(keys::right(asset, organisation))) {
        return own;
    }
    const HiddenWork hidden(call);
    auto index = contracts::load<wire::GrantIndexRecord>(now, keys::grants(asset));
    for (std::uint32_t older = index ? index->full_pages() : 0; index; --older) {
        for (auto id = index->grants().rbegin(); id != index->grants().rend(); ++id) {
            if (after == *id) {
                after.reset();
            } else if (after || !is_own(*id)) {
                SANQUAN_TRY(hidden.pass_over());
            } else if (own.ids.size() == OwnGrants::kPageMax) {
                own.next_cursor = own.ids.back();
                return own;
            } else {
                own.ids.push_back(*id);
            }
        }
        if (older == 0) {
            break;
        }
        index = contracts::load<wire::GrantIndexRecord>(now, keys::grants(asset, older));
    }
    return own;
}

}  // namespace sanquan::node
