// Finds the blocks that the history index has filed under any of some terms, span by span. One for each walk.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "node/index/index_store.h"

namespace sanquan::node {

// The spans of a walk. They are counted from its first, so that both directions share one code.
struct SpanRange {
    std::uint64_t first = 0;
    std::uint64_t count = 0;
    bool descending = false;

    [[nodiscard]] std::uint64_t span_at(std::uint64_t step) const {
        return descending ? first - step : first + step;
    }
};

struct FiledSpan {
    std::uint64_t step = 0;
    std::uint16_t blocks = 0;  // a bit for each
};

class FiledBlocks {
  public:
    FiledBlocks(const IndexStore& store, SpanRange range, std::vector<Bytes> terms);

    // The nearest span from `step` on, or one without blocks beyond the range. Steps must not fall. kIo.
    Result<FiledSpan> next(std::uint64_t step);
    // How many terms may still have to be looked up.
    [[nodiscard]] std::size_t terms() const { return unread_.size(); }

  private:
    Status read(Bytes term, std::uint64_t step);

    const IndexStore& store_;
    SpanRange range_;
    std::multimap<std::uint64_t, Bytes> unread_;  // the terms, by their first step that is not read
    std::map<std::uint64_t, std::uint16_t> found_;
};

// Up to `limit` keys that continue `prefix` with a number, from `first` on.
KvRange numbered_range(const Bytes& prefix, std::uint64_t first, std::size_t limit,
                       bool descending);

}  // namespace sanquan::node
