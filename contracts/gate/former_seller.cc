#include "contracts/gate/former_seller.h"

#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/pledges.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::contracts {

std::vector<std::string> servers_for_owner(const ReadView& view, const Context& context,
                                           const std::string& code, const std::string& owner) {
    const auto asset = peek<tables::Asset>(view, code);
    if (!asset || !can_pledge(view, context, *asset, {owner})) {
        return {};
    }
    std::vector<std::string> servers;
    if (const auto former = peek<tables::FormerOwner>(view, code)) {
        servers.push_back(former->subject());
    } else if (asset->status() != wire::ASSET_TRANSFERRED &&
               asset->status_before() != wire::ASSET_TRANSFERRED) {
        return {};
    }
    const auto offers = peek<tables::Offers>(view, code);
    if (offers &&
        (exists<tables::GrantSeller>(view, code, offers->seller()) ||
         decide_by_grants(view, context, offers->seller(), code, wire::LIST) == Code::kOk)) {
        servers.push_back(offers->seller());
    }
    servers.push_back(peek_existing<tables::Dataset>(view, code)->registered_by());
    std::erase_if(servers, [&](const std::string& server) {
        return server == owner || !service_for(view, context, server, code);
    });
    return servers;
}

}  // namespace sanquan::contracts
