// A dataset's details and revisions, for the asset routes. Any thread.
//
// Whoever may read the asset learns when which fields changed. As in its history, only owners and supervisors learn
// the author, the reason and the earlier values, which may come from a time when the asset was not public.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "node/gateway/access/asset_access.h"
#include "node/gateway/views/listing.h"

namespace sanquan::node {

// Adds `details`, `gone`, `revisions` and `last_revision`, as far as the dataset has them.
void add_dataset_details(const StateSnapshot& state, const std::string& code,
                         const MaybeViewer& viewer, boost::json::object& body);

// The revisions after ?cursor=, oldest first; kBadRequest.
Result<Page> read_revisions(const StateSnapshot& state, const std::string& code, const Call& call,
                            const MaybeViewer& viewer);

}  // namespace sanquan::node
