#include "contracts/market/ownership/seller_powers.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/base/amount.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// Every owner may use the asset, so a plain licence gives it nothing more.
bool gives_power(const wire::GrantRecord& grant) {
    return grant.right() == wire::OPERATION_MANAGEMENT || grant.exclusive() ||
           std::ranges::count(grant.actions(), wire::SUBLICENSE) != 0;
}

}  // namespace

bool gives_up_rights(const ReadView& view, const Context& context, const SharesSold& sold) {
    if (sold.seller_after == 0) {
        return true;
    }
    const std::uint64_t majority = parameter(view, context, Parameter::kOwnersMajority);
    return sold.seller_after < majority &&
           (kBasisPointsWhole - sold.seller_before < majority || sold.buyer_after >= majority);
}

std::vector<std::string> end_sellers_powers(Overlay& overlay, const Context& context,
                                            const std::string& code, const std::string& seller) {
    std::vector<std::string> ended;
    const auto held = peek<tables::Right>(overlay, code, seller);
    if (!held) {
        return ended;
    }
    for (const std::string& id : held->grants()) {  // BOUND: limits::kHolderGrantsMax
        const wire::GrantRecord term = *peek_term(overlay, id);
        if (term.revoked_ms() != 0 || context.time.value >= term.valid_until_ms() ||
            !gives_power(term) || !term.order().empty() || exists<tables::InKind>(overlay, id)) {
            continue;
        }
        auto grant = load_existing<wire::GrantRecord>(overlay, keys::grant(id));
        grant.set_revoked_ms(context.time.value);
        grant.set_revoked_by(seller);
        store(overlay, keys::grant(id), grant);
        ended.push_back(id);
    }
    return ended;
}

}  // namespace sanquan::contracts
