// Whether an asset is a copy of an earlier one, and which copies its owners have allowed.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "ledger/codec/state_asset.pb.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// Adds `copy` and `consented_copies` for members, who may read every asset's catalogue entry.
void add_copies(const StateSnapshot& state, const Chain& chain, const std::string& code,
                const wire::AssetRecord& asset, const MaybeViewer& viewer,
                boost::json::object& shown);

}  // namespace sanquan::node
