#include "node/index/index_walk.h"

#include <algorithm>
#include <bit>
#include <numeric>
#include <utility>
#include <vector>

#include "ledger/state/read_meter.h"
#include "node/index/filed_blocks.h"
#include "node/index/index_keys.h"
#include "node/index/subjects.h"
#include "node/reports/journal/row_bytes.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kTermsAlwaysLookedUp = 16;
constexpr int kBlocksReadUnsureMax = 4;

thread_local const WalkDeadline* walk_deadline = nullptr;

std::uint64_t gap_between(std::uint64_t one, std::uint64_t other) {
    return std::max(one, other) - std::min(one, other);
}

std::vector<Bytes> terms_of_kinds(const std::vector<journal::Kind>& kinds) {
    std::vector<Bytes> terms;
    terms.reserve(kinds.size());
    for (const journal::Kind kind : kinds) {
        terms.push_back(index_keys::term(index_keys::kKind, journal::word_of(kind)));
    }
    return terms;
}

std::vector<Bytes> terms_of_selection(const journal::Selection& selection) {
    std::vector<Bytes> terms = terms_of_kinds(selection.kinds);
    if (is_subject(selection.party)) {
        terms.push_back(index_keys::term(index_keys::kParty, selection.party));
    }
    for (const std::string& asset : selection.assets) {
        terms.push_back(index_keys::term(index_keys::kAsset, asset));
    }
    for (const std::string& deal : selection.deals) {
        terms.push_back(index_keys::term(index_keys::kDeal, deal));
    }
    return terms;
}

// The block of a wanted row is in each of these. The one that is likely to be shortest comes first.
std::vector<FiledBlocks> lists_for(const IndexStore& store, const SpanRange& range,
                                   const journal::Selection* selection,
                                   const journal::Filter& filter) {
    std::vector<FiledBlocks> lists;
    const auto add = [&](char list, ByteView name) {
        if (is_subject(name)) {
            lists.emplace_back(store, range, std::vector{index_keys::term(list, name)});
        }
    };
    add(index_keys::kAsset, filter.asset);
    add(index_keys::kReference, index_keys::reference_start(filter.reference));
    add(index_keys::kParty, filter.party);
    if (selection != nullptr) {
        lists.emplace_back(store, range, terms_of_selection(*selection));
    }
    if (filter.code.value_or(Code::kOk) != Code::kOk) {
        add(index_keys::kKind, journal::word_of(journal::Kind::kRefusal));
    } else if (!filter.kinds.empty()) {
        lists.emplace_back(store, range, terms_of_kinds(filter.kinds));
    }
    return lists;
}

// The nearest span from `step` on that all lists share, with the blocks that they share.
Result<FiledSpan> next_span(std::vector<FiledBlocks>& lists, std::uint64_t step) {
    FiledSpan shared{step, UINT16_MAX};
    for (std::size_t i = 0; i < lists.size() && shared.blocks != 0;) {
        // Reading a few blocks in vain is cheaper than looking up many terms.
        if (i > 0 && lists[i].terms() > kTermsAlwaysLookedUp &&
            std::popcount(shared.blocks) <= kBlocksReadUnsureMax) {
            ++i;
            continue;
        }
        SANQUAN_TRY_ASSIGN(const FiledSpan found, lists[i].next(shared.step));
        if (found.step > shared.step) {
            shared = found;
            i = 0;
        } else {
            shared.blocks &= found.blocks;
            ++i;
        }
    }
    return shared;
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
        SANQUAN_TRY_ASSIGN(const bool goes_on,
                           journal::walk_encoded(rows, filter, [&](const journal::Row& row) {
                               count_records(1);
                               return visit(row);
                           }));
        if (!goes_on) {
            return false;
        }
    }
    return true;
}

// As walk_blocks, for the marked blocks of one span. Neighbours are read together, but few at first: a page may end soon.
Result<bool> walk_span(const IndexStore& store, std::uint64_t span, std::uint16_t blocks,
                       const journal::Filter& filter, const journal::Visitor& visit) {
    using index_keys::kSpanBlocks;
    const auto height_at = [&](std::uint64_t i) {
        return (span * kSpanBlocks) + (filter.descending ? kSpanBlocks - 1 - i : i);
    };
    const auto is_wanted = [&](std::uint64_t i) {
        const Height height{height_at(i)};
        return i < kSpanBlocks && height >= filter.from && height <= filter.to &&
               (std::uint32_t{blocks} >> (height.value % kSpanBlocks) & 1U) != 0;
    };
    bool goes_on = true;
    for (std::uint64_t i = 0, most = 1; goes_on && i < kSpanBlocks; ++i) {
        if (!is_wanted(i)) {
            continue;
        }
        const std::uint64_t first = height_at(i);
        for (std::uint64_t count = 1; count < most && is_wanted(i + 1); ++count) {
            ++i;
        }
        most *= 2;
        SANQUAN_TRY_ASSIGN(goes_on, walk_blocks(store, std::min(first, height_at(i)),
                                                std::max(first, height_at(i)), filter, visit));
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

Status walk_index(const IndexStore& store, const journal::Selection* selection,
                  const journal::Filter& filter, const journal::Visitor& visit) {
    journal::Filter rest = filter;
    if (rest.after && rest.descending) {
        rest.to = std::min(rest.to, rest.after->height);
    } else if (rest.after) {
        rest.from = std::max(rest.from, rest.after->height);
    }
    if (rest.from > rest.to) {
        return {};
    }
    const std::uint64_t low = rest.from.value / index_keys::kSpanBlocks;
    const std::uint64_t high = rest.to.value / index_keys::kSpanBlocks;
    const SpanRange range{rest.descending ? high : low, high - low + 1, rest.descending};
    std::vector<FiledBlocks> lists = lists_for(store, range, selection, rest);
    const journal::Visitor visit_selected = [&](const journal::Row& row) {
        return (selection != nullptr && !selection->selects(row)) || visit(row);
    };
    bool goes_on = true;
    for (FiledSpan span; goes_on && span.step < range.count; ++span.step) {
        if (walk_deadline != nullptr) {
            SANQUAN_TRY(walk_deadline->check());
        }
        SANQUAN_TRY_ASSIGN(span, next_span(lists, span.step));
        SANQUAN_TRY_ASSIGN(
            goes_on, walk_span(store, range.span_at(span.step), span.blocks, rest, visit_selected));
    }
    return {};
}

}  // namespace sanquan::node
