// ChainCursor: finds ascending keys and their neighbours in one pass over a version's deltas and the index.
//
// It lives no longer than its ChainView, under the same lock.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "ledger/state/chain_view.h"

namespace sanquan {

class ChainCursor {
  public:
    explicit ChainCursor(const ChainView& view);

    // Moves to `key` and returns its place, if it is present. The key must be above the last one, and not below
    // what after() returned.
    std::optional<StatePlaceInLog> seek(ByteView key);
    // The greatest present key below the sought one, which must not be the sentinel. The view lasts until the next call.
    IndexChange before();
    // The smallest present key above the sought one, or an empty view. It lasts until the next call.
    ByteView after();

  private:
    // The changes of one delta on either side of the cursor.
    struct Layer {
        std::span<const IndexChange> all;
        std::span<const IndexChange> below;
        std::span<const IndexChange> above;
    };

    const StateIndex& index_;
    StateIndex::Around around_;
    std::vector<Layer> layers_;  // oldest first, so that a later one overrides
    KeyBuffer buffer_{};
};

}  // namespace sanquan
