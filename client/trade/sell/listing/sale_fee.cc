#include "client/trade/sell/listing/sale_fee.h"

#include <algorithm>

#include "client/trade/sell/listing/listing_plan.h"
#include "ledger/base/amount.h"

namespace sanquan::trade {
namespace {

std::optional<std::uint32_t> tariff_of_sale(const Session& session, const Tariffs& tariffs,
                                            const Sale& sale) {
    auto listing = planned_listing(session, sale).value_or(wire::CreateListing());
    // The node names the exchanges only once the file is registered.
    if (listing.exchange().empty() && tariffs.size() == 1) {
        listing.set_exchange(tariffs.begin()->first);
    }
    return asked_fee(tariffs, listing);
}

// What the tax and the owners' promised shares leave. Co-owners are asked for more only when the user chooses a fee.
std::uint32_t room_for_fee(const Sale& sale) {
    std::uint64_t promised = 1;
    if (!is_co_owned(sale)) {
        for (const auto& [owner, due] : sale.way.dues) {
            promised += due;
        }
    } else if (sale.granted && !needs_co_owners_again(sale)) {
        promised = sale.granted->owners_basis_points();
    }
    promised += sale.terms.tax.basis_points();
    return promised < kBasisPointsWhole ? static_cast<std::uint32_t>(kBasisPointsWhole - promised)
                                        : 0;
}

}  // namespace

void follow_tariff(const Session& session, const Tariffs& tariffs, Sale& sale) {
    SaleTerms& terms = sale.terms;
    terms.renews_fee = false;
    terms.tariff = tariff_of_sale(session, tariffs, sale);
    if (sale.options.fee.is_set) {
        return;
    }
    if (sale.listed) {
        const bool moves =
            is_chosen(sale, sale.options.exchange) && terms.exchange != sale.listed->exchange();
        terms.fee = moves ? 0 : fee_of(*sale.listed);
        // Co-owners have agreed to the split as it is.
        if (!moves && (is_co_owned(sale) || !will_replace_listing(session, sale))) {
            return;
        }
    }
    if (terms.tariff) {
        // Whether co-owners must be asked again depends on the fee.
        terms.fee = std::min(*terms.tariff, kBasisPointsWhole - terms.tax.basis_points());
        terms.fee = std::min(terms.fee, room_for_fee(sale));
        terms.renews_fee = sale.listed.has_value();
    }
}

}  // namespace sanquan::trade
