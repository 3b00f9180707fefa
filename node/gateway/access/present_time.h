// The time by which a question about the present is judged.
#pragma once

#include <algorithm>

#include "contracts/core/block_context.h"
#include "node/gateway/http/api_types.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// An idle ledger's newest block is old, and a licence must end on time all the same.
inline TimeMs present_time(const StateSnapshot& state, const Call& call) {
    return TimeMs{std::max(state.time.value + 1, call.received.value)};
}

// The block that would follow `state` at that time.
inline contracts::BlockContext present_block(const StateSnapshot& state, const Chain& chain,
                                             const Call& call) {
    return contracts::block_on(*state.view, chain, state.height.next(), present_time(state, call));
}

}  // namespace sanquan::node
