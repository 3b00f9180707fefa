// Tells a seller, or the owners who gave it its right, how to keep a listing on sale. Pure.
#pragma once

#include <cstdint>

#include "ledger/codec/state_market.pb.h"
#include "node/reports/agenda.h"

namespace sanquan::reports {

// Both read the notes of the walk over the listings, and say nothing while a replacement waits for its approval.
void add_listing_end(Agenda& agenda, const wire::ListingRecord& listing);

// `end_ms` is the earliest end of a holding that the listing will not be able to renew.
void add_barred_renewals(Agenda& agenda, const wire::ListingRecord& listing, std::uint64_t end_ms);

}  // namespace sanquan::reports
