// Erases the keys of the history index that belong to pruned blocks.
//
// Most keys begin with a name, so the old ones lie everywhere and a pass reads them all. Readers skip what it has not reached
// yet, so a pass may be cut off anywhere. One thread at a time.
#pragma once

#include <cstddef>
#include <optional>
#include <utility>

#include "ledger/base/ids.h"
#include "node/index/index_store.h"

namespace sanquan::node {

class IndexSweep {
  public:
    using Keys = std::pair<Bytes, Bytes>;

    // Whether there is work for an index of the blocks from `first` to `last`. It begins a pass when one is due.
    bool is_due(Height first, Height last);
    // A bounded piece of the pass, by the store's one writer. Returns the keys between which to compact now, if any.
    Result<std::optional<Keys>> step(IndexStore& store);

  private:
    Height first_;                     // of the present pass, or the last one
    std::optional<std::size_t> list_;  // at which the present pass is
    Bytes after_;
    Bytes compacted_;
    std::size_t steps_ = 0;  // since then
};

}  // namespace sanquan::node
