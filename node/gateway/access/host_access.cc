#include "node/gateway/access/host_access.h"

#include <cstddef>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/model/hosting_keys.h"
#include "ledger/model/ownership_keys.h"
#include "node/gateway/access/asset_access.h"
#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

// BOUND: the owners and operators of one asset that have ever named the same host.
constexpr std::size_t kSellersOfAssetMax = 256;

}  // namespace

bool is_host_of(const StateSnapshot& state, const Chain& chain, const wire::OrderRecord& order,
                const Viewer& viewer) {
    // Lists ask this of every order, so one read sorts out the others.
    if (!contracts::has_hosted(*state.view, viewer.organisation, order)) {
        return false;
    }
    const auto block = contracts::block_on(*state.view, chain, state.height.next(), state.time);
    return contracts::hosts_order(*state.view, contracts::question_context(block),
                                  viewer.organisation, order);
}

std::vector<std::string> sellers_served(const LedgerService& ledger, const std::string& code,
                                        const Viewer& viewer) {
    const std::string& host = viewer.organisation;
    std::vector<std::string> sellers{host};
    if (!contracts::exists(*ledger.state().view, keys::host_service(host))) {
        return sellers;
    }
    const Bytes prefix = keys::hosted(host, code, "");
    const auto [state, records] = read_range(ledger, prefix, {}, kSellersOfAssetMax);
    const auto block =
        contracts::block_on(*state.view, ledger.chain(), state.height.next(), state.time);
    for (const auto& record : records) {
        std::string seller = record.first.substr(prefix.size());
        if (contracts::host_of(*state.view, contracts::question_context(block), seller, code) ==
            host) {
            sellers.push_back(std::move(seller));
        }
    }
    return sellers;
}

bool is_foreign_to_host(const LedgerService& ledger, const std::string& code,
                        const Viewer& viewer) {
    const std::string& host = viewer.organisation;
    const StateSnapshot state = ledger.state();
    if (!viewer.only_delivers || !contracts::exists(*state.view, keys::host_service(host))) {
        return false;
    }
    const auto asset = load_asset(state, code);
    return asset && contracts::share_of(*asset, host) == 0 &&
           !contracts::exists(*state.view, keys::right(code, host)) &&
           !contracts::exists(*state.view, keys::seller(code, host)) &&
           sellers_served(ledger, code, viewer).size() == 1;
}

}  // namespace sanquan::node
