#include "contracts/earlier_rules/market/before_4_gate.h"

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/market/market_rules.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict may_list_before_4(const ReadView& view, const Context& context,
                          const wire::CreateListing& terms) {
    SANQUAN_TRY_PASS(tradable(view, context, terms.asset(), purposes_of(terms)));
    SANQUAN_TRY_PASS(require_franchise(view, context, sector_of(terms.asset()), context.sender));
    return require_selling_right(view, context, terms, context.sender);
}

Verdict may_order_before_4(const ReadView& view, const Context& context,
                           const wire::ListingRecord& listing, const std::string& purpose) {
    const wire::CreateListing& terms = listing.terms();
    SANQUAN_TRY_PASS(tradable(view, context, terms.asset(), purposes_of(terms, purpose)));
    if (terms.split_size() != 0) {
        SANQUAN_TRY_PASS(check_owners_paid(view, context, terms, listing.seller()));
    }
    SANQUAN_TRY_PASS(require_franchise(view, context, listing.sector(), listing.seller()));
    return require_selling_right(view, context, terms, listing.seller());
}

Verdict may_sell_calls_before_4(const ReadView& view, const Context& context,
                                const std::string& listing) {
    if (find_listing(view, listing).record.status() == wire::LISTING_REVOKED) {
        return refuse(Code::kListingStatus,
                      {fact("listing.status", wire::ListingStatus_Name(wire::LISTING_REVOKED))});
    }
    return require_not_frozen(view, context, keys::listing(listing));
}

}  // namespace sanquan::contracts
