#include "node/index/index_walk.h"

#include <algorithm>
#include <optional>

#include "ledger/state/read_meter.h"
#include "node/index/index_keys.h"
#include "node/index/subjects.h"
#include "node/reports/journal/row_bytes.h"

namespace sanquan::node {
namespace {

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

}  // namespace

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
        SANQUAN_TRY_ASSIGN(const auto span,
                           next_span(store, terms, (filter.descending ? to : from) / kSpanBlocks,
                                     filter.descending));
        const std::uint64_t low = std::max(from, span.value_or(0) * kSpanBlocks);
        const std::uint64_t high = std::min(to, (span.value_or(0) + 1) * kSpanBlocks - 1);
        if (!span || low > high) {
            break;
        }
        SANQUAN_TRY_ASSIGN(goes_on, walk_blocks(store, low, high, filter, visit));
        if (filter.descending) {
            to = low - 1;
        } else {
            from = high + 1;
        }
    }
    return {};
}

}  // namespace sanquan::node
