// What a buyer reads beside a listing's terms.
#pragma once

#include <boost/json/object.hpp>

#include "ledger/codec/state_market.pb.h"
#include "node/gateway/access/viewer.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// The asset's title, description, format and fingerprint, the seller's name, whether the file can be downloaded,
// whether the listing is public, and its plan, series and successor. `clock` says whether an edition is overdue.
boost::json::object listing_about(const StateSnapshot& state, const Chain& chain,
                                  const wire::ListingRecord& listing,
                                  const MaybeViewer& viewer = {}, TimeMs clock = {});

}  // namespace sanquan::node
