#include "node/index/filed_blocks.h"

#include <algorithm>
#include <utility>

#include "node/index/index_keys.h"

namespace sanquan::node {

KvRange numbered_range(const Bytes& prefix, std::uint64_t first, std::size_t limit,
                       bool descending) {
    if (!descending && first == 0) {
        return {prefix, {}, limit};
    }
    return {prefix, index_keys::with_number(prefix, descending ? first + 1 : first - 1), limit,
            descending};
}

FiledBlocks::FiledBlocks(const IndexStore& store, SpanRange range, std::vector<Bytes> terms)
    : store_(store), range_(range) {
    for (Bytes& term : terms) {
        unread_.emplace(0, std::move(term));
    }
}

Status FiledBlocks::read(Bytes term, std::uint64_t step) {
    constexpr std::uint64_t kSpansPerRead = 16;
    const std::size_t limit = std::min(kSpansPerRead, range_.count - step);
    SANQUAN_TRY_ASSIGN(const auto spans, store_.scan(numbered_range(term, range_.span_at(step),
                                                                    limit, range_.descending)));
    for (const auto& [key, lacking] : spans) {
        const std::uint64_t span = index_keys::number_in(ByteView(key).substr(term.size()));
        step = range_.descending ? range_.first - span : span - range_.first;
        if (step >= range_.count) {
            return {};
        }
        found_[step] |= static_cast<std::uint16_t>(~index_keys::number_in(lacking));
    }
    if (spans.size() == limit && step + 1 < range_.count) {
        unread_.emplace(step + 1, std::move(term));
    }
    return {};
}

Result<FiledSpan> FiledBlocks::next(std::uint64_t step) {
    found_.erase(found_.begin(), found_.lower_bound(step));
    while (step < range_.count && !unread_.empty() &&
           (found_.empty() || unread_.begin()->first <= found_.begin()->first)) {
        auto term = unread_.extract(unread_.begin());
        SANQUAN_TRY(read(std::move(term.mapped()), std::max(step, term.key())));
    }
    return found_.empty() ? FiledSpan{range_.count}
                          : FiledSpan{found_.begin()->first, found_.begin()->second};
}

}  // namespace sanquan::node
