#include "client/trade/buy/next_reads.h"

#include <string>
#include <utility>

#include "client/lib/ledger_client.h"
#include "client/lib/shared_connections.h"

namespace sanquan::trade {
namespace {

std::string own_purchase_target(const std::string& listing) {
    return "/v1/market/listings/" + client::percent_encode(listing) + "/purchase";
}

std::string service_target(const Offer& offer) {
    return "/v1/services/" + client::percent_encode(offer.seller);
}

}  // namespace

void expect_listing_reads(const PurchaseOptions& options) {
    client::ExpectedReads reads{.other_nodes = client::OtherNodes::kConnect};
    if (options.reference.empty()) {
        reads.targets.push_back(own_purchase_target(options.listing));
    }
    client::expect_reads(std::move(reads));
}

void expect_quote_reads(const Session& session, const Offer& offer) {
    const std::string asset = client::percent_encode(offer.terms.asset());
    client::ExpectedReads reads{.needs_ledger_time = true, .other_nodes = client::OtherNodes::kAsk};
    if (offer.terms.has_price()) {
        reads.targets.push_back(own_purchase_target(offer.id));
    }
    reads.targets.push_back("/v1/holdings?asset=" + asset);
    if (session.shows_names()) {
        reads.targets.push_back("/v1/assets/" + asset);
        reads.targets.push_back("/v1/organisations/" + client::percent_encode(offer.seller));
    }
    reads.targets.push_back(service_target(offer));
    client::expect_reads(std::move(reads));
}

void expect_download_reads(const Offer& offer) {
    client::expect_reads({.targets = {service_target(offer)}});
}

void expect_voucher_read(const Order& order) {
    client::expect_reads(
        {.targets = {"/v1/proofs/trade?id=" + client::percent_encode(order.id())}});
}

}  // namespace sanquan::trade
