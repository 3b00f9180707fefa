// The traces of the newest final blocks (contracts/block_trace.h), until the journal takes them. Thread-safe.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <optional>

#include "ledger/base/ids.h"

namespace sanquan::contracts {
class BlockTrace;
}

namespace sanquan::node {

class RecentTraces {
  public:
    using Trace = std::shared_ptr<const contracts::BlockTrace>;

    // BOUND: beyond `bytes_max` the oldest are dropped, and the journal executes those blocks again.
    explicit RecentTraces(std::size_t bytes_max = std::size_t{32} << 20U) : bytes_max_(bytes_max) {}

    void add(Height height, Trace trace);
    // The block's trace, or null. It drops that one and all earlier ones.
    Trace take(Height height);
    [[nodiscard]] std::optional<Height> oldest() const;

  private:
    Trace pop();  // needs the mutex

    const std::size_t bytes_max_;
    mutable std::mutex mutex_;  // guards what follows
    std::map<Height, Trace> traces_;
    std::size_t bytes_ = 0;
};

}  // namespace sanquan::node
