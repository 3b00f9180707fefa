#include "contracts/earlier_rules/agreements/before_4_revenue.h"

#include <algorithm>
#include <string>

#include "contracts/market/listings/fair_split.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/revenue/dues.h"
#include "contracts/rights/revenue/former_owners.h"

namespace sanquan::contracts {
namespace {

// The owners take the place of a seller that has sold the asset. The largest of them bears the rounding.
Found<std::vector<Portion>> portions_after_sale(const std::string& code, const Context& context,
                                                const ReadView& view) {
    const wire::AssetRecord asset = load_asset(view, code);
    const std::string& largest =
        std::ranges::max_element(asset.owners(), {}, &wire::OwnershipShare::basis_points)
            ->organisation();
    const Dues dues = dues_of(view, context, asset, royalty_sources_of(view, code, ""),
                              asset.owners_size() == 1 ? largest : "");
    if (const Verdict verdict = require_payable(dues); verdict.refused()) {
        return {{}, verdict};
    }
    std::vector<Portion> portions = portions_of(view, context, dues, largest);
    const std::uint32_t together = portions.front().basis_points;
    for (const wire::OwnershipShare& owner : asset.owners()) {
        const std::uint32_t part = together * owner.basis_points() / kBasisPointsWhole;
        if (part > 0 && owner.organisation() != largest) {
            portions.front().basis_points -= part;
            portions.push_back({owner.organisation(), part, Portion::Kind::kOwner});
        }
    }
    return {portions, kPass};
}

}  // namespace

// The listing's split while it is fair to today's owners; otherwise their dues, as for a paid use.
Found<std::vector<Portion>> revenue_portions_before_4(const wire::AgreedLicence& licence,
                                                      const Context& context,
                                                      const ReadView& view) {
    if (has_former_seller(view, licence.grant())) {
        return portions_after_sale(licence.asset(), context, view);
    }
    const wire::CreateListing terms = find_listing(view, licence.listing()).record.terms();
    if (check_owners_paid(view, context, terms, licence.seller()).passed() &&
        check_fair_split(view, context, terms, licence.seller(), terms.price()).passed()) {
        return {portions_in(terms.split(), licence.seller()), kPass};
    }
    const auto sources = royalty_sources_of(view, terms.asset(), terms.grant());
    const Dues dues = dues_of(view, context, *sources.front().record, sources, licence.seller());
    if (const Verdict verdict = require_payable(dues); verdict.refused()) {
        return {{}, verdict};
    }
    return {portions_of(view, context, dues, licence.seller()), kPass};
}

}  // namespace sanquan::contracts
