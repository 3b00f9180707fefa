#include "client/trade/sell/seller_market.h"

#include <cstdint>

#include "client/api/requests.h"
#include "client/trade/sell/sale_records.h"
#include "client/trade/sell/sale_way.h"

namespace sanquan::trade {

Result<std::vector<std::string>> SellerMarket::load_listings_of(const std::string& asset) {
    if (!has_all_listings_ && !listings_.contains(asset)) {
        SANQUAN_TRY_ASSIGN(
            const auto listings,
            load_list(ledger_, api::ListListings().limit(200).asset(has_many_assets_ ? "" : asset),
                      &api::ListingPage::listings));
        for (const auto& listing : listings) {
            if (listing.seller() == ledger_.member().id &&
                !is_withdrawn_status(listing.status_text())) {
                listings_[listing.terms().asset()].push_back(listing.id());
            }
        }
        has_all_listings_ = has_many_assets_;
    }
    return listings_[asset];
}

Result<std::size_t> SellerMarket::count_agreed_prices(const std::string& listing) {
    if (!agreed_prices_) {
        SANQUAN_TRY_ASSIGN(const auto entries,
                           load_list(ledger_, api::ListRecords("negotiation/").limit(200),
                                     &api::RecordPage::records));
        auto& counts = agreed_prices_.emplace();
        for (const auto& entry : entries) {
            SANQUAN_TRY_ASSIGN(const auto record,
                               api::NegotiationRecord::read(entry.record().json()));
            const std::uint64_t until_ms = entry.offer_until_ms();
            if (record.state() == api::NegotiationState::kFinalized && !record.used() &&
                (until_ms == 0 || until_ms > ledger_.time().value)) {
                ++counts[record.listing()];
            }
        }
    }
    return (*agreed_prices_)[listing];
}

}  // namespace sanquan::trade
