// Which blocks are old enough to go, and what goes with them. It only reads; any thread.
#pragma once

#include <optional>

#include "ledger/model/genesis.h"
#include "ledger/state/read_view.h"
#include "ledger/store/block_store.h"

namespace sanquan::node {

// Of a block above genesis; the store's errors.
Result<TimeMs> load_block_time(const Chain& chain, const BlockStore& blocks, Height height);

// The last block from `low` to `high` that is not younger than `time`, or else `low`. It is fastest when that is near `low`.
Result<Height> find_block_before(const Chain& chain, const BlockStore& blocks, Height low,
                                 Height high, TimeMs time);

// A bounded part of the blocks below `limit`, or nothing. What stays has the shape of a snapshot's blocks: the first one
// has a certificate of its own, and the ends of earlier epochs are kept.
Result<std::optional<BlockDrop>> plan_drop(const Genesis& genesis, const BlockStore& blocks,
                                           const ReadView& state, Height limit);

}  // namespace sanquan::node
