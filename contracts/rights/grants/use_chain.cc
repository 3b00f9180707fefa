#include "contracts/rights/grants/use_chain.h"

#include <algorithm>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/succession.h"
#include "ledger/model/right_keys.h"

namespace sanquan::contracts {

std::vector<GrantLink> counting_links(const ReadView& view, std::vector<GrantLink> chain) {
    const auto sold = std::find_if(chain.begin(), chain.end(), [](const GrantLink& link) {
        return !link.record->order().empty();
    });
    if (sold != chain.end()) {
        chain.erase(sold + 1, chain.end());
    } else if (auto limit = derivation_limit(view, chain.front().record->asset());
               limit && !exists<tables::ReservedUses>(view, chain.back().id)) {
        chain.push_back(std::move(*limit));
    }
    return chain;
}

std::uint64_t uses_at(const ReadView& view, const GrantLink& link) {
    const auto usage = load<wire::UsageRecord>(view, keys::use(link.id));
    return usage ? usage->count() : 0;
}

std::string seller_of_use(const ReadView& view, const wire::GrantRecord& grant) {
    if (!grant.order().empty() && exists<tables::Succession>(view, grant.asset())) {
        if (const auto order = peek<tables::Order>(view, grant.order())) {
            return server_of(view, *order);
        }
    }
    const wire::AssetRecord asset = load_asset(view, grant.asset());
    const bool is_grantor = !grant.parent().empty() || share_of(asset, grant.grantor()) > 0;
    return is_grantor ? grant.grantor() : largest_owner(asset);
}

const std::string& largest_owner(const wire::AssetRecord& asset) {
    return std::ranges::max_element(asset.owners(), {}, &wire::OwnershipShare::basis_points)
        ->organisation();
}

}  // namespace sanquan::contracts
