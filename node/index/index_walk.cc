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
    for (const std::string& sector : selection.sectors) {
        terms.push_back(index_keys::term(index_keys::kSector, sector));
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
    add(index_keys::kSector, filter.sector);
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

// A scan would also load the rows of a neighbouring block from each level of the database, and those may be large.
Result<bool> walk_block(const IndexStore& store, Height height, const journal::Filter& filter,
                        const journal::Visitor& visit) {
    // A byte of the index costs far less than a byte of a block, which is decoded as protobuf.
    constexpr std::size_t kBytesPerChargedByte = 16;
    const Bytes key = index_keys::rows(height.value);
    SANQUAN_TRY_ASSIGN(const auto rows, store.find(key));
    if (!rows) {
        return fail(Code::kCorrupt, "the journal lacks a block");
    }
    count_read(key.size() + rows->size() / kBytesPerChargedByte);
    return journal::walk_encoded(*rows, filter, [&](const journal::Row& row) {
        count_records(1);
        return visit(row);
    });
}

// Walks the marked blocks of one span, and returns whether to go on.
Result<bool> walk_span(const IndexStore& store, std::uint64_t span, std::uint16_t blocks,
                       const journal::Filter& filter, const journal::Visitor& visit) {
    using index_keys::kSpanBlocks;
    bool goes_on = true;
    for (std::uint64_t i = 0; goes_on && i < kSpanBlocks; ++i) {
        const std::uint64_t bit = filter.descending ? kSpanBlocks - 1 - i : i;
        const Height height{(span * kSpanBlocks) + bit};
        if (height >= filter.from && height <= filter.to &&
            (std::uint32_t{blocks} >> bit & 1U) != 0) {
            SANQUAN_TRY_ASSIGN(goes_on, walk_block(store, height, filter, visit));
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

Status WalkDeadline::check() {
    if (walk_deadline == nullptr) {
        return {};
    }
    if (walk_deadline->stopping_.stop_requested()) {
        return fail(Code::kStopping);
    }
    if (std::chrono::steady_clock::now() > walk_deadline->end_) {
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
        SANQUAN_TRY(WalkDeadline::check());
        SANQUAN_TRY_ASSIGN(span, next_span(lists, span.step));
        SANQUAN_TRY_ASSIGN(
            goes_on, walk_span(store, range.span_at(span.step), span.blocks, rest, visit_selected));
    }
    return {};
}

}  // namespace sanquan::node
