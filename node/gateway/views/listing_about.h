// What a buyer reads beside a listing's terms.
#pragma once

#include <boost/json/object.hpp>

#include "ledger/codec/state_market.pb.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// The asset's title, description, format and fingerprint, the seller's name, and whether the file can be downloaded.
boost::json::object listing_about(const StateSnapshot& state, const Chain& chain,
                                  const wire::ListingRecord& listing);

}  // namespace sanquan::node
