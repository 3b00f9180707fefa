#include "contracts/market/listings/fair_split.h"

#include <algorithm>
#include <cstddef>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/earlier_rules/market/before_2_split.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/revenue/dues.h"
#include "contracts/rights/revenue/minority.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/split_keys.h"

namespace sanquan::contracts {
namespace {

// The written split must show the seller what it will get. So the ledger corrects only rounding, by
// one basis point for each royalty source, and refuses a larger gap.
Verdict require_minorities_paid(const Shares& written, const wire::Split& fair,
                                std::size_t sources) {
    for (const wire::SplitShare& share : fair.shares()) {
        const std::uint64_t points = owner_points(written, share.organisation());
        if (share.part() == wire::OWNER && points + sources < share.basis_points()) {
            return refuse(Code::kOwnerShareTooLow,
                          {fact("owner", share.organisation()), fact("basis_points", points)},
                          {fact("at_least", share.basis_points())});
        }
    }
    return kPass;
}

wire::Split written_split(const wire::ListingRecord& listing) {
    wire::Split split;
    *split.mutable_shares() = listing.terms().split();
    split.set_seller(listing.seller());
    return split;
}

}  // namespace

bool charges_by_use(const wire::CreateListing& listing) {
    return listing.calls().has_price() || has_operand(listing.constraints(), "payAmount");
}

Verdict check_fair_split(const ReadView& view, const Context& context,
                         const wire::CreateListing& listing, const std::string& seller,
                         const wire::Money& price) {
    if (!context.has(Change::kOwnShares)) {
        return kPass;
    }
    const auto sources = royalty_sources_of(view, listing.asset(), listing.grant());
    SANQUAN_TRY_PASS(require_minimum_price(sources, price));
    const Shares& shares = listing.split();
    if (shares.empty()) {
        return kPass;
    }
    const Dues dues = dues_of(view, context, *sources.front().record, sources, seller);
    SANQUAN_TRY_PASS(require_payable(dues));
    SANQUAN_TRY_PASS(require_dues_met(shares, dues, sources, seller));
    if (std::ranges::any_of(sources, has_minority)) {
        const Earning earning{listing.asset(), listing.grant(), seller, shares};
        SANQUAN_TRY_PASS(require_minorities_paid(shares, split_of(view, context, earning, sources),
                                                 sources.size()));
    }
    return require_every_owner_paid(amount_of(price), portions_in(shares, seller));
}

void store_listing_split(Overlay& overlay, const Context& context,
                         const wire::ListingRecord& listing) {
    const wire::CreateListing& terms = listing.terms();
    if (!context.has(Change::kPromisedSharesPaid) || terms.split().empty()) {
        return;
    }
    const wire::Split split =
        split_of(overlay, context, {terms.asset(), terms.grant(), listing.seller(), terms.split()});
    if (charges_by_use(terms) || encode(split) != encode(written_split(listing))) {
        store(overlay, keys::listing_split(listing.id()), split);
    }
}

Parts parts_of_order(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                     Amount amount) {
    if (sells_ownership(order)) {
        return divide(amount, peek_existing<tables::OrderSale>(view, order.id())->split());
    }
    if (const auto of_fee = peek<tables::FirstFee>(view, order.id())) {
        return divide(amount, *of_fee);
    }
    const auto listing = peek_existing<tables::Listing>(view, order.listing());
    const auto parts_by = [&](const wire::Split& split) {
        return context.has(Change::kOwnShares) ? divide(amount, split)
                                               : divide_before_2(amount, split);
    };
    const auto stored = peek<tables::ListingSplit>(view, listing->id());
    return stored ? parts_by(*stored) : parts_by(written_split(*listing));
}

wire::Split split_of_listing(const ReadView& view, const std::string& listing) {
    const auto stored = peek<tables::ListingSplit>(view, listing);
    return stored ? *stored : written_split(*peek_existing<tables::Listing>(view, listing));
}

}  // namespace sanquan::contracts
