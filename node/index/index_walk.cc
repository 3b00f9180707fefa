#include "node/index/index_walk.h"

#include <algorithm>
#include <numeric>
#include <optional>
#include <utility>

#include "ledger/state/read_meter.h"
#include "node/index/index_keys.h"
#include "node/index/subjects.h"
#include "node/reports/journal/row_bytes.h"

namespace sanquan::node {
namespace {

thread_local const WalkDeadline* walk_deadline = nullptr;

std::uint64_t gap_between(std::uint64_t one, std::uint64_t other) {
    return std::max(one, other) - std::min(one, other);
}

// Every matching row is filed under one of these terms. None: any block may hold one.
std::vector<Bytes> terms_for(const journal::Filter& filter) {
    if (is_subject(filter.asset)) {
        return {index_keys::term(index_keys::kAsset, filter.asset)};
    }
    if (const ByteView start = index_keys::reference_start(filter.reference); is_subject(start)) {
        return {index_keys::term(index_keys::kReference, start)};
    }
    if (is_subject(filter.party)) {
        return {index_keys::term(index_keys::kParty, filter.party)};
    }
    if (filter.code.value_or(Code::kOk) != Code::kOk) {
        return {index_keys::term(index_keys::kKind, journal::word_of(journal::Kind::kRefusal))};
    }
    std::vector<Bytes> terms;
    terms.reserve(filter.kinds.size());
    for (const journal::Kind kind : filter.kinds) {
        terms.push_back(index_keys::term(index_keys::kKind, journal::word_of(kind)));
    }
    return terms;
}

// Up to `limit` keys that continue `prefix` with a number, from `first` on.
KvRange numbered_range(const Bytes& prefix, std::uint64_t first, std::size_t limit,
                       bool descending) {
    if (!descending && first == 0) {
        return {prefix, {}, limit};
    }
    return {prefix, index_keys::with_number(prefix, descending ? first + 1 : first - 1), limit,
            descending};
}

// The nearest span, from `span` on, that has one of the terms.
Result<std::optional<std::uint64_t>> next_span(const IndexStore& store,
                                               const std::vector<Bytes>& terms, std::uint64_t span,
                                               bool descending) {
    if (terms.empty()) {
        return span;
    }
    std::optional<std::uint64_t> nearest;
    for (auto term = terms.begin(); term != terms.end() && nearest != span; ++term) {
        SANQUAN_TRY_ASSIGN(const auto found,
                           store.scan(numbered_range(*term, span, 1, descending)));
        for (const auto& [key, value] : found) {
            const std::uint64_t filed = index_keys::number_in(ByteView(key).substr(term->size()));
            nearest = descending ? std::max(filed, nearest.value_or(0))
                                 : std::min(filed, nearest.value_or(filed));
        }
    }
    return nearest;
}

Result<bool> walk_blocks(const IndexStore& store, std::uint64_t low, std::uint64_t high,
                         const journal::Filter& filter, const journal::Visitor& visit) {
    // A byte of the index costs far less than a byte of a block, which is decoded as protobuf.
    constexpr std::size_t kBytesPerChargedByte = 16;
    const std::size_t count = high - low + 1;
    SANQUAN_TRY_ASSIGN(const auto blocks, store.scan(numbered_range(Bytes(1, index_keys::kRows),
                                                                    filter.descending ? high : low,
                                                                    count, filter.descending)));
    if (blocks.size() != count ||
        blocks.back().first != index_keys::rows(filter.descending ? low : high)) {
        return fail(Code::kCorrupt, "the journal lacks a block");
    }
    for (const auto& [key, rows] : blocks) {
        count_read(key.size() + rows.size() / kBytesPerChargedByte);
        SANQUAN_TRY_ASSIGN(const bool goes_on, journal::walk_encoded(rows, filter, visit));
        if (!goes_on) {
            return false;
        }
    }
    return true;
}

// As walk_blocks within one span, but without the blocks that lack the filter's asset.
Result<bool> walk_span(const IndexStore& store, std::uint64_t low, std::uint64_t high,
                       const journal::Filter& filter, const journal::Visitor& visit) {
    using index_keys::kSpanBlocks;
    if (!is_subject(filter.asset)) {
        return walk_blocks(store, low, high, filter, visit);
    }
    const Bytes term = index_keys::term(index_keys::kAsset, filter.asset);
    SANQUAN_TRY_ASSIGN(const Bytes lacking,
                       store.get(index_keys::with_number(term, low / kSpanBlocks)));
    bool goes_on = true;
    for (std::uint64_t i = 0; goes_on && i <= high - low; ++i) {
        const std::uint64_t height = filter.descending ? high - i : low + i;
        if ((index_keys::number_in(lacking) >> (height % kSpanBlocks) & 1U) == 0) {
            SANQUAN_TRY_ASSIGN(goes_on, walk_blocks(store, height, height, filter, visit));
        }
    }
    return goes_on;
}

}  // namespace

WalkDeadline::WalkDeadline(std::stop_token stopping, std::chrono::steady_clock::time_point end)
    : stopping_(std::move(stopping)), end_(end) {
    walk_deadline = this;
}

WalkDeadline::~WalkDeadline() { walk_deadline = nullptr; }

Status WalkDeadline::check() const {
    if (stopping_.stop_requested()) {
        return fail(Code::kStopping);
    }
    if (std::chrono::steady_clock::now() > end_) {
        return fail(Code::kTimeout,
                    "reading the journal took too long; choose a shorter period, or use `sanquan "
                    "mirror`");
    }
    return {};
}

Result<std::uint64_t> load_size(const IndexStore& store, Height height) {
    if (height.value == 0) {
        return 0;
    }
    SANQUAN_TRY_ASSIGN(const Bytes size, store.get(index_keys::size(height.value)));
    if (size.size() != sizeof(std::uint64_t)) {
        return fail(Code::kCorrupt, "the journal lacks a block's size");
    }
    return index_keys::number_in(size);
}

Result<Height> block_at_distance(const IndexStore& store, Height start, Height last,
                                 std::uint64_t size) {
    SANQUAN_TRY_ASSIGN(const std::uint64_t origin, load_size(store, start));
    // Most pages reach their last block, so that one is tried first.
    for (Height near = start, tried = last; gap_between(near.value, last.value) > 1;
         tried = Height{std::midpoint(near.value, last.value)}) {
        SANQUAN_TRY_ASSIGN(const std::uint64_t reached, load_size(store, tried));
        (gap_between(origin, reached) < size ? near : last) = tried;
    }
    return last;
}

Status walk_index(const IndexStore& store, const journal::Filter& filter,
                  const journal::Visitor& visit) {
    using index_keys::kSpanBlocks;
    std::uint64_t from = filter.from.value;
    std::uint64_t to = filter.to.value;
    if (filter.after && filter.descending) {
        to = std::min(to, filter.after->height.value);
    } else if (filter.after) {
        from = std::max(from, filter.after->height.value);
    }
    const std::vector<Bytes> terms = terms_for(filter);
    for (bool goes_on = true; goes_on && from <= to;) {
        if (walk_deadline != nullptr) {
            SANQUAN_TRY(walk_deadline->check());
        }
        SANQUAN_TRY_ASSIGN(const auto span,
                           next_span(store, terms, (filter.descending ? to : from) / kSpanBlocks,
                                     filter.descending));
        const std::uint64_t low = std::max(from, span.value_or(0) * kSpanBlocks);
        const std::uint64_t high = std::min(to, (span.value_or(0) + 1) * kSpanBlocks - 1);
        if (!span || low > high) {
            break;
        }
        SANQUAN_TRY_ASSIGN(goes_on, walk_span(store, low, high, filter, visit));
        if (filter.descending) {
            to = low - 1;
        } else {
            from = high + 1;
        }
    }
    return {};
}

}  // namespace sanquan::node
