#include "node/gateway/access/alert_access.h"

#include "ledger/model/state_keys.h"
#include "node/gateway/access/viewer.h"
#include "node/index/state_range.h"

namespace sanquan::node {

std::set<std::string> authority_sectors(const LedgerService& ledger,
                                        const std::string& organisation) {
    constexpr std::size_t kSectorsMax = 1'000;
    const Bytes prefix = keys::role(organisation, wire::SECTOR_AUTHORITY) + '/';
    const StateRange roles = read_range(ledger, prefix, {}, kSectorsMax);
    std::set<std::string> sectors;
    for (const auto& role : roles.records) {
        const std::string sector = role.first.substr(prefix.size());
        if (has_role(roles.state, organisation, wire::SECTOR_AUTHORITY, sector)) {
            sectors.insert(sector);
        }
    }
    return sectors;
}

Status require_alerts(AlertIndex& index, Height height) {
    SANQUAN_TRY_ASSIGN(const Height reached, index.reach(height));
    if (reached < height) {
        return fail(Code::kTimeout, "alerts have reached block " + std::to_string(reached.value) +
                                        " of " + std::to_string(height.value) + "; retry shortly");
    }
    return {};
}

}  // namespace sanquan::node
