// Entrusted data as JSON: its terms, and what its end would mean for customers.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "contracts/core/block_context.h"
#include "contracts/policy/provision.h"
#include "node/gateway/views/trace/lineage.h"

namespace sanquan::node {

// An Entrusting of the API. The provision's way is kEntrusted.
boost::json::object entrusting_json(const ReadView& view, const contracts::Context& now,
                                    const std::string& code, const contracts::Provision& provision);

// An EntrustingEnd. SECURITY: only for the dataset's owners.
boost::json::object entrusting_end_json(const ReadView& view, const contracts::BlockContext& block,
                                        const std::string& code,
                                        const contracts::Provision& provision, Lineage& lineage);

}  // namespace sanquan::node
