#include "contracts/rights/revenue/former_owners.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "ledger/codec/state_ownership.pb.h"

namespace sanquan::contracts {
namespace {

// A seller that revokes its own right just before the sale gains nothing by that.
bool was_given_up(const ReadView& view, const wire::GrantRecord& grant) {
    if (grant.right() != wire::OPERATION_MANAGEMENT || grant.revoked_ms() == 0) {
        return false;
    }
    const auto seller = peek<tables::GrantSeller>(view, grant.asset(), grant.holder());
    return seller && grant.revoked_ms() <= seller->sold_ms();
}

}  // namespace

std::set<std::string> former_sellers(const ReadView& view, const std::vector<GrantLink>& chain) {
    std::set<std::string> sellers;
    bool is_given_up = false;
    for (auto link = chain.rbegin(); link != chain.rend(); ++link) {
        if (is_given_up) {
            sellers.insert(link->record->grantor());
        }
        if (link->record->right() != wire::OPERATION_MANAGEMENT) {
            break;  // a licensee that sublicenses sells what is its own
        }
        is_given_up = is_given_up || was_given_up(view, *link->record);
    }
    return sellers;
}

bool has_former_seller(const ReadView& view, std::string_view licence) {
    const std::vector<GrantLink> chain = term_chain(view, licence);
    return former_sellers(view, chain).contains(chain.front().record->grantor());
}

bool was_displaced(const ReadView& view, std::string_view code, const std::string& organisation) {
    const auto separation = peek<tables::DatasetSeparation>(view, code);
    return separation && std::ranges::count(separation->former_owners(), organisation) != 0;
}

}  // namespace sanquan::contracts
