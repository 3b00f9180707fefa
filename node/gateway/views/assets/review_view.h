// What an office can look at before it decides about an asset. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "contracts/core/block_context.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// Adds `review` for an office whose review is open. An exchange always gets it, because only its request names the listing.
void add_review(const ReadView& view, const contracts::BlockContext& block, const std::string& code,
                const MaybeViewer& viewer, boost::json::object& body);

}  // namespace sanquan::node
