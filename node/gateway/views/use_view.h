// Whether a party could use an edition at a moment: the member `use` of /v1/rights. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "contracts/core/block_context.h"
#include "ledger/base/result.h"
#include "ledger/state/read_view.h"

namespace sanquan::node {

struct UseQuestion {
    std::string asset;
    std::string holder;
    std::uint32_t edition = 0;        // 0: the newest
    std::vector<std::string> grants;  // they exist, and the reader may see them
};

// Judges each grant, ownership and the open channel. kNotFound when the asset did not exist yet.
Result<boost::json::object> use_json(const ReadView& view, const contracts::BlockContext& block,
                                     const UseQuestion& question);

}  // namespace sanquan::node
