#include "contracts/earlier_rules/market/before_4_sale.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/earlier_rules/rights/before_4_payout.h"
#include "contracts/money/balances.h"
#include "contracts/money/portions.h"

namespace sanquan::contracts {

void pay_sellers_before_4(Overlay& overlay, const Context& context,
                          const wire::TradeOwnership& sale, const wire::AssetRecord& asset,
                          bool is_minority_bound) {
    if (asset.derived()) {
        const Payout payout{sale.asset(), "", {std::string()}, sale.price()};
        if (context.has(Change::kOwnShares)) {
            make_payout(payout, context, overlay);
        } else {
            pay_with_pooled_share(payout, context, overlay);
        }
        return;
    }
    if (!is_minority_bound || !context.has(Change::kMajorityDecides)) {
        credit_owners(overlay, asset.owners(), sale.price());
        return;
    }
    std::vector<Portion> portions;
    portions.reserve(static_cast<std::size_t>(asset.owners_size()));
    for (const wire::OwnershipShare& owner : asset.owners()) {
        portions.push_back({owner.organisation(), owner.basis_points(), Portion::Kind::kOwner});
    }
    std::ranges::max_element(portions, {}, &Portion::basis_points)->kind = Portion::Kind::kSeller;
    const std::vector<Amount> parts = divide_price(amount_of(sale.price()), portions);
    for (std::size_t i = 0; i < portions.size(); ++i) {
        credit(overlay, portions[i].payee, sale.price().currency(), parts[i]);
    }
}

}  // namespace sanquan::contracts
