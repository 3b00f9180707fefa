// What a buyer reads beside a listing's terms. It comes from records that every reader of the listing may read.
#pragma once

#include <boost/json/object.hpp>

#include "ledger/codec/state_market.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::node {

// The asset's title, description, format and fingerprint, the seller's name, and whether the seller has published a service.
boost::json::object listing_about(const ReadView& view, const wire::ListingRecord& listing);

}  // namespace sanquan::node
