#include "client/trade/buy/next_reads.h"

#include <string>
#include <utility>

#include "client/api/requests.h"
#include "client/lib/shared_connections.h"

namespace sanquan::trade {

void expect_listing_reads(const PurchaseOptions& options) {
    client::ExpectedReads reads{.other_nodes = client::OtherNodes::kConnect};
    if (options.reference.empty()) {
        reads.targets.push_back(api::GetOwnPurchase(options.listing).target());
    }
    client::expect_reads(std::move(reads));
}

void expect_quote_reads(const Session& session, const Offer& offer) {
    const std::string& asset = offer.terms.asset();
    client::ExpectedReads reads{.needs_ledger_time = true, .other_nodes = client::OtherNodes::kAsk};
    if (offer.terms.has_price()) {
        reads.targets.push_back(api::GetOwnPurchase(offer.id).target());
    }
    reads.targets.push_back(api::ListHoldings().asset(asset).target());
    if (session.shows_names()) {
        reads.targets.push_back(api::GetAsset(asset).target());
        reads.targets.push_back(api::GetOrganisation(offer.seller).target());
    }
    reads.targets.push_back(api::GetService(offer.seller).target());
    client::expect_reads(std::move(reads));
}

void expect_download_reads(const Offer& offer) {
    client::expect_reads({.targets = {api::GetService(offer.seller).target()}});
}

void expect_voucher_read(const Order& order) {
    client::expect_reads({.targets = {api::ProveTrade().id(order.id()).target()}});
}

}  // namespace sanquan::trade
