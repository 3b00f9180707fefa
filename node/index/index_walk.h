// Walks the rows in the history index, and skips the blocks that have none for the filter. Any thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <stop_token>

#include "node/index/index_store.h"
#include "node/reports/journal/selection.h"

namespace sanquan::node {

// While it lives, this thread's walks end with kTimeout after `end`, and with kStopping on request. Not nested.
class WalkDeadline {
  public:
    WalkDeadline(std::stop_token stopping, std::chrono::steady_clock::time_point end);
    ~WalkDeadline();
    WalkDeadline(const WalkDeadline&) = delete;
    WalkDeadline& operator=(const WalkDeadline&) = delete;

    // Succeeds on a thread without a deadline.
    [[nodiscard]] static Status check();

  private:
    std::stop_token stopping_;
    std::chrono::steady_clock::time_point end_;
};

// The store must cover the filter's heights; kCorrupt if a block is missing or damaged. A null selection takes every row.
Status walk_index(const IndexStore& store, const journal::Selection* selection,
                  const journal::Filter& filter, const journal::Visitor& visit);

// The size of the ledger up to `height`: the number of results in its receipts, where an empty block counts as one. An
// operation has one result and one row, so this nearly counts rows, and every member can work it out. kCorrupt.
Result<std::uint64_t> load_size(const IndexStore& store, Height height);

// The nearest block from `start` towards `last`, which may be lower, at which the ledger's size differs by `size`.
// It is `last` if there is none, and otherwise never `start`. kCorrupt.
Result<Height> block_at_distance(const IndexStore& store, Height start, Height last,
                                 std::uint64_t size);

}  // namespace sanquan::node
