// What a purchase will read next, so that each group of reads costs one round trip (client/lib/shared_connections.h).
//
// These are only hints. The steps still make and check every read, so a wrong hint costs time and changes no result.
#pragma once

#include "client/trade/buy/purchase.h"

namespace sanquan::trade {

// Before the listing is read.
void expect_listing_reads(const PurchaseOptions& options);
// Before the search for an order that probably does not exist yet.
void expect_quote_reads(const Session& session, const Offer& offer);
// Before the order is read for its download.
void expect_download_reads(const Offer& offer);
// Before the order is settled and read again.
void expect_voucher_read(const Order& order);

}  // namespace sanquan::trade
