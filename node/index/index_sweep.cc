#include "node/index/index_sweep.h"

#include <string_view>

#include "node/index/index_keys.h"

namespace sanquan::node {
namespace {

// The first bytes of the keys that name a block or a span (index_keys.h).
constexpr std::string_view kSweptLists = "jnedpPASKRD";
constexpr std::size_t kKeysPerSweepStep = 4'096;
constexpr std::size_t kRowsPerSweepStep = 64;  // each holds a whole block's
constexpr std::size_t kStepsPerCompaction = 64;

bool is_numbered(char list) { return list == index_keys::kRows || list == index_keys::kSize; }

// Whether no question about the blocks from `first` on needs the key.
bool is_before(ByteView key, Height first) {
    const bool has_place = key[0] == 'e' || key[0] == 'd' || key[0] == 'p';
    const std::size_t tail = has_place ? 16 : 8;
    if (key.size() <= tail) {
        return false;
    }
    const std::uint64_t number = index_keys::number_in(key.substr(key.size() - tail, 8));
    // The size of the block before stays: the index may end there.
    return has_place || is_numbered(key[0]) ? number + 1 < first.value
                                            : number < first.value / index_keys::kSpanBlocks;
}

}  // namespace

bool IndexSweep::is_due(Height first, Height last) {
    // BOUND: about four passes for each period that is kept.
    if (!list_ && first > first_ && 4 * (first.value - first_.value) + first.value >= last.value) {
        first_ = first;
        list_ = 0;
    }
    return list_.has_value();
}

Result<std::optional<IndexSweep::Keys>> IndexSweep::step(IndexStore& store) {
    const std::size_t number = list_.value_or(0);
    const char list = kSweptLists[number];
    const KvRange range{Bytes(1, list), after_,
                        list == index_keys::kRows ? kRowsPerSweepStep : kKeysPerSweepStep};
    SANQUAN_TRY_ASSIGN(const auto page, store.scan(range));
    KvBatch batch;
    for (const auto& [key, value] : page) {
        if (is_before(key, first_)) {
            batch.erase(key);
            after_ = key;
        } else if (!is_numbered(list)) {
            after_ = key;
        }
    }
    SANQUAN_TRY(batch.empty() ? Status() : store.write(batch));
    const bool is_over = page.size() < range.limit || after_ != page.back().first;
    std::optional<Keys> loose;
    if (!after_.empty() && (is_over || ++steps_ == kStepsPerCompaction)) {
        loose = {compacted_.empty() ? range.prefix : compacted_, after_};
        compacted_ = after_;
        steps_ = 0;
    }
    if (is_over) {
        after_.clear();
        compacted_.clear();
        list_ = number + 1 < kSweptLists.size() ? std::optional(number + 1) : std::nullopt;
    }
    return loose;
}

}  // namespace sanquan::node
