#include "node/index/history_index.h"

#include <algorithm>

#include "ledger/proof/big_endian.h"
#include "ledger/state/read_meter.h"
#include "node/index/index_keys.h"
#include "node/index/index_walk.h"
#include "node/index/lost_blocks.h"
#include "node/index/state_range.h"
#include "node/index/subjects.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kPlaceBytes = 16;
constexpr auto kCatchUpTime = std::chrono::milliseconds(500);
// BOUND: with more blocks missing, a question does not queue, so that a rebuild leaves a thread to those who submit.
// A history can answer from what there is; a walk cannot.
constexpr std::uint64_t kHistoryWaitsForBlocks = 16;
constexpr std::uint64_t kWalkWaitsForBlocks = 1'024;

// The names that follow `prefix` in the store's keys.
Result<std::set<std::string>> names_under(const IndexStore& store, const Bytes& prefix) {
    std::set<std::string> found;
    for (KvRange range{prefix, {}, 1'024};;) {
        SANQUAN_TRY_ASSIGN(const auto page, store.scan(range));
        if (page.empty()) {
            return found;
        }
        for (const auto& [key, value] : page) {
            found.insert(key.substr(prefix.size()));
        }
        range.after = page.back().first;
    }
}

// What the store covers, or nothing if it does not fit the ledger.
Result<std::optional<IndexExtent>> load_extent(const IndexStore& store,
                                               const LedgerService& ledger) {
    IndexExtent extent;
    for (const auto& [key, height] : {std::pair(index_keys::kHeight, &extent.to),
                                      std::pair(index_keys::kHistoryFrom, &extent.history_from),
                                      std::pair(index_keys::kRowsFrom, &extent.rows_from)}) {
        SANQUAN_TRY_ASSIGN(const Bytes value, store.get(key));
        *height = std::max(*height, Height{index_keys::number_in(value)});
    }
    SANQUAN_TRY_ASSIGN(const Bytes chain, store.get(index_keys::kChain));
    if (chain != ledger.chain().id.bytes() + Bytes(index_keys::kVersion) ||
        extent.to > ledger.state().height) {
        return std::nullopt;
    }
    const auto size = load_size(store, extent.to);
    if (!size) {
        return std::nullopt;
    }
    extent.size = *size;
    // The blocks' folder may have been replaced while this one stayed: by a longer history, or by a shorter one.
    if (extent.history_from.value > 1 && ledger.block(Height{extent.history_from.value - 1})) {
        return std::nullopt;
    }
    if (extent.history_from <= extent.to && !ledger.history().is_pruned) {
        const auto first = ledger.block(extent.history_from);
        if (!first &&
            (first.error().code == Code::kHistoryPruned || first.error().code == Code::kNotFound)) {
            return std::nullopt;
        }
    }
    return extent;
}

}  // namespace

void append_place(Bytes& key, const HistoryPlace& place) {
    append_u64(key, place.height.value);
    append_u32(key, place.transaction);
    append_u32(key, place.operation);
}

Bytes place_bytes(const HistoryPlace& place) {
    Bytes bytes;
    append_place(bytes, place);
    return bytes;
}

std::string cursor_after(const HistoryPlace& place) { return to_hex(place_bytes(place)); }

HistoryIndex::HistoryIndex(const LedgerService& ledger, std::unique_ptr<KvStore> store,
                           std::filesystem::path folder)
    : ledger_(ledger), store_(std::move(store), std::move(folder)) {}

Status HistoryIndex::load() const {
    auto extent = load_extent(store_, ledger_);
    if (store_.is_damaged() || (extent && !*extent)) {
        indexed_ = 0;  // ORDER: before the generation changes
        SANQUAN_TRY(store_.clear());
        extent = IndexExtent();
    }
    SANQUAN_TRY(extent);
    SANQUAN_TRY_ASSIGN(auto shared, names_under(store_, Bytes(1, index_keys::kShared)));
    writer_.emplace(ledger_, **extent, std::move(shared));
    publish();
    return {};
}

void HistoryIndex::publish() const {
    history_from_ = writer_->extent().history_from.value;
    rows_from_ = writer_->extent().rows_from.value;
    indexed_ = writer_->extent().to.value;
}

Status HistoryIndex::add_blocks(Height target, Clock::time_point end) const {
    if (!writer_ || store_.is_damaged()) {
        SANQUAN_TRY(load());
    }
    const IndexExtent& extent = writer_->extent();
    KvBatch batch;
    if (const Height first = pruned_to(); first > extent.history_from) {
        writer_->begin_at(first, batch);
    } else if (extent.to >= target) {
        return {};
    }
    for (bool has_time = true; has_time && extent.to < target; has_time = Clock::now() < end) {
        SANQUAN_TRY(writer_->add_block(batch));
    }
    batch.put(index_keys::kChain, ledger_.chain().id.bytes() + Bytes(index_keys::kVersion));
    batch.put(index_keys::kHeight, index_keys::with_number({}, extent.to.value));
    batch.put(index_keys::kHistoryFrom, index_keys::with_number({}, extent.history_from.value));
    batch.put(index_keys::kRowsFrom, index_keys::with_number({}, extent.rows_from.value));
    SANQUAN_TRY(store_.write(batch));
    publish();
    return {};
}

Status HistoryIndex::catch_up(Height target, Clock::time_point end) const {
    const UncountedReads for_all;
    Status status = add_blocks(target, end);
    if (!status) {
        writer_.reset();
    }
    return status;
}

Status HistoryIndex::follow(Clock::duration time) {
    if (questions_ > 0) {
        return {};
    }
    {
        const std::lock_guard lock(mutex_);
        const Clock::time_point end = Clock::now() + time;
        SANQUAN_TRY(catch_up(ledger_.state().height, end));
        for (bool has_more = rows_from_ > 1; has_more && Clock::now() < end;) {
            SANQUAN_TRY_ASSIGN(has_more, recover_interests(ledger_, store_));
        }
    }
    return pruned_to().value == 0 ? Status() : sweep(Clock::now() + time);
}

Height HistoryIndex::pruned_to() const {
    const HistoryStatus history = ledger_.history();
    return history.is_pruned || lacks_only_lost_blocks(history) ? history.first : Height{};
}

// ORDER: it erases only what lies before the published extent, which is durable.
Status HistoryIndex::sweep(Clock::time_point end) {
    while (Clock::now() < end && sweep_.is_due(Height{history_from_}, indexed())) {
        std::unique_lock lock(mutex_);
        SANQUAN_TRY_ASSIGN(const auto loose, sweep_.step(store_));
        lock.unlock();
        if (loose) {
            store_.compact(loose->first, loose->second);
        }
    }
    return {};
}

Status HistoryIndex::check_kept(Height height) const {
    if (const std::uint64_t first = rows_from_; height.value < first) {
        return fail(Code::kHistoryPruned,
                    "this node's journal begins at height " + std::to_string(first) +
                        "; start there, or ask a node with the whole history");
    }
    return {};
}

Status HistoryIndex::refresh(Height target, std::uint64_t blocks_max) const {
    Status status;
    if (indexed() >= target && !store_.is_damaged()) {
        return status;
    }
    last_awaited_ = Clock::now();
    if (++questions_ == 1 || target.value <= indexed_ + blocks_max) {
        const std::lock_guard lock(mutex_);
        status = catch_up(target, Clock::now() + kCatchUpTime);
    }
    --questions_;
    return status;
}

Result<std::uint64_t> HistoryIndex::reach(Height height) const {
    SANQUAN_TRY(refresh(height, kWalkWaitsForBlocks));
    const std::uint64_t generation = store_.generation();
    if (const Height reached = indexed(); reached < height) {
        return fail(Code::kTimeout, "the journal has reached block " +
                                        std::to_string(reached.value) + " of " +
                                        std::to_string(height.value) + "; ask again");
    }
    return generation;
}

Status HistoryIndex::check_generation(std::uint64_t generation) const {
    return generation == store_.generation()
               ? Status()
               : fail(Code::kTimeout, "the journal's index is being rebuilt; ask again");
}

Status HistoryIndex::walk(const journal::Filter& filter, const journal::Visitor& visit) const {
    return walk_selected(nullptr, filter, visit);
}

Status HistoryIndex::walk_selected(const journal::Selection* selection,
                                   const journal::Filter& filter,
                                   const journal::Visitor& visit) const {
    journal::Filter range = filter;
    range.from = std::max(range.from, Height{1});
    range.to = std::min(range.to, ledger_.state().height);
    if (range.from > range.to) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const std::uint64_t generation, reach(range.to));
    SANQUAN_TRY(check_kept(range.from));
    Status status = walk_index(store_, selection, range, visit);
    SANQUAN_TRY(check_generation(generation));
    // ORDER: again, because a sweep may have taken rows away during the walk.
    SANQUAN_TRY(check_kept(range.from));
    if (!status && status.error().code == Code::kCorrupt) {
        return tl::unexpected(store_.report_damage());
    }
    return status;
}

Result<Height> HistoryIndex::page_end(Height start, Height last, std::uint64_t size) const {
    SANQUAN_TRY_ASSIGN(const std::uint64_t generation, reach(std::max(start, last)));
    if (pruned_to().value > 0) {
        // Pages back in time end where the journal begins, and the one after them is refused.
        SANQUAN_TRY(check_kept(last < start ? Height{start.value - 1} : start));
        last = std::max(last, Height{rows_from_});
    }
    auto end = block_at_distance(store_, start, last, size);
    SANQUAN_TRY(check_generation(generation));
    if (!end && end.error().code == Code::kCorrupt) {
        SANQUAN_TRY(pruned_to().value > 0 ? check_kept(std::min(start, last)) : Status());
        return tl::unexpected(store_.report_damage());
    }
    return end;
}

Result<std::set<std::string>> HistoryIndex::currencies_of(const std::string& party,
                                                          Height height) const {
    SANQUAN_TRY_ASSIGN(const std::uint64_t generation, reach(height));
    auto currencies = names_under(store_, index_keys::term(index_keys::kAccount, party));
    SANQUAN_TRY(check_generation(generation));
    return currencies;
}

Result<Interests> HistoryIndex::interests_of(const std::string& party, Height height,
                                             const IsOwnAsset& is_own,
                                             const std::set<std::string>& sectors) const {
    SANQUAN_TRY_ASSIGN(const std::uint64_t generation, reach(height));
    auto interests = load_interests(store_, party, is_own, sectors);
    SANQUAN_TRY(check_generation(generation));
    return interests;
}

Result<HistoryPage> HistoryIndex::find(const std::string& subject, const std::string& cursor,
                                       std::size_t limit, HistoryList list) {
    const auto after = from_hex(cursor);
    if (!after || (!after->empty() && after->size() != kPlaceBytes)) {
        return tl::unexpected(bad_cursor());
    }
    SANQUAN_TRY(refresh(ledger_.state().height, kHistoryWaitsForBlocks));
    const std::uint64_t generation = store_.generation();
    HistoryPage page;
    page.indexed_to = indexed();
    page.indexed_from = std::max(Height{history_from_}, pruned_to());
    const Bytes start = std::max(
        *after, place_bytes({Height{page.indexed_from.value - 1}, UINT32_MAX, UINT32_MAX}));
    if (!is_subject(subject)) {
        return page;
    }
    std::set<Bytes> places;
    for (const HistoryList part : {HistoryList::kPayments, HistoryList::kDone, HistoryList::kAll}) {
        const Bytes prefix = index_keys::term(static_cast<char>(part), subject);
        SANQUAN_TRY_ASSIGN(const auto found, store_.scan({prefix, prefix + start, limit + 1}));
        for (const auto& [key, value] : found) {
            places.insert(key.substr(prefix.size()));
        }
        if (part == list) {
            break;
        }
    }
    SANQUAN_TRY(check_generation(generation));
    page.indexed_from = std::max(page.indexed_from, Height{history_from_});  // after a sweep
    for (const ByteView place : places) {
        using index_keys::number_in;
        if (place.size() != kPlaceBytes) {
            return tl::unexpected(store_.report_damage());
        }
        const Height height{number_in(place.substr(0, 8))};
        if (height > page.indexed_to) {
            break;  // added between the scans, so perhaps to some lists only
        }
        if (page.places.size() == limit) {
            page.next_cursor = cursor_after(page.places.back());
            break;
        }
        page.places.push_back({height, static_cast<std::uint32_t>(number_in(place.substr(8, 4))),
                               static_cast<std::uint32_t>(number_in(place.substr(12, 4)))});
    }
    return page;
}

Status check_built(const HistoryIndex& index, Height height) {
    const journal::Selection nothing;
    const Status reached =
        index.walk_selected(&nothing, {height, height}, [](const journal::Row&) { return false; });
    return reached || reached.error().code == Code::kTimeout ? reached : Status();
}

}  // namespace sanquan::node
