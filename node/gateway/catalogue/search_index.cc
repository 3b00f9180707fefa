#include "node/gateway/catalogue/search_index.h"

#include <cstddef>
#include <string_view>
#include <vector>

#include "node/gateway/views/index_store.h"
#include "node/gateway/views/listing.h"

namespace sanquan::node {
namespace {

constexpr auto kSearchWait = std::chrono::seconds(1);
// BOUND: only one request waits long, so that a rebuild leaves a gateway thread to those who submit.
constexpr auto kCrowdedSearchWait = std::chrono::milliseconds(20);
constexpr auto kFollowPause = std::chrono::seconds(1);
constexpr auto kFollowTime = std::chrono::hours(1);
// Indexing one dataset costs about as much as reading this many writes from the log.
constexpr std::size_t kWritesPerDataset = 100;
// BOUND: the text whose terms are in memory at once.
constexpr std::size_t kBatchTextBytesMax = 512U << 10U;

tl::unexpected<Error> still_building() {
    return fail(Code::kTimeout, "the node is building its search index; ask again shortly");
}

// The assets that changed after `from`. Nothing if the log cannot tell within `writes_max` writes.
std::optional<std::set<std::string>> changed_assets(const LedgerService& ledger, Height from,
                                                    Height to, std::size_t writes_max,
                                                    const std::stop_token& stop) {
    std::set<std::string> codes;
    std::size_t read = 0;
    const Status walked =
        ledger.walk_changes(from.next(), [&](Height height, const StateWrites& writes) {
            for (const std::string_view prefix : {"asset/", "dataset-details/"}) {
                for (auto write = writes.lower_bound(prefix);
                     write != writes.end() && write->first.starts_with(prefix); ++write) {
                    codes.insert(write->first.substr(prefix.size()));
                }
            }
            read += writes.size() + 1;
            from = height;
            return Result<bool>(height < to && read < writes_max && !stop.stop_requested());
        });
    return walked && from >= to ? std::optional(std::move(codes)) : std::nullopt;
}

}  // namespace

Result<SearchResult> SearchIndex::find(const SearchQuestion& question) {
    // SECURITY: an older table would still find and count a dataset that has just been closed.
    const Height head = ledger_.state().height;
    SANQUAN_TRY(reach(head));
    const std::lock_guard table_lock(table_mutex_);
    if (!table_) {
        return still_building();
    }
    auto result = table_->find(question);
    if (!result) {
        const std::lock_guard lock(mutex_);
        is_damaged_ = true;
    }
    return result;
}

Status SearchIndex::reach(Height wanted) {
    std::unique_lock lock(mutex_);
    last_asked_ = Clock::now();
    const auto is_reached = [&] { return complete_ && *complete_ >= wanted; };
    if (is_reached()) {
        return {};
    }
    if (!thread_.joinable()) {
        thread_ = std::jthread([this](const std::stop_token& stop) { follow(stop); });
    }
    is_wanted_ = true;
    changed_.notify_all();
    changed_.wait_for(lock, ++waiting_ == 1 ? kSearchWait : kCrowdedSearchWait, is_reached);
    --waiting_;
    if (is_reached()) {
        return {};
    }
    return failure_ ? tl::unexpected(*failure_) : still_building();
}

void SearchIndex::follow(const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    while (!stop.stop_requested()) {
        if (std::exchange(is_wanted_, false) ||
            (!failure_ && Clock::now() < last_asked_ + kFollowTime)) {
            if (std::exchange(is_damaged_, false)) {
                complete_.reset();
            }
            const std::optional<Height> from = complete_;
            lock.unlock();
            const Height head = ledger_.state().height;
            const Status status = from == head ? Status() : advance(from, head, stop);
            lock.lock();
            complete_ = status ? std::optional(head) : std::nullopt;
            failure_ = status ? std::nullopt : std::optional(status.error());
            changed_.notify_all();
        }
        changed_.wait_for(lock, stop, kFollowPause, [this] { return is_wanted_; });
    }
}

Status SearchIndex::advance(std::optional<Height> from, Height to, const std::stop_token& stop) {
    if (from && !table_->is_worn()) {
        const std::size_t writes_max =
            (table_->size() + SearchTable::kBatchEntriesMax) * kWritesPerDataset;
        if (const auto codes = changed_assets(ledger_, *from, to, writes_max, stop)) {
            return put(*table_, *codes, stop);
        }
    }
    return rebuild(stop);
}

Status SearchIndex::rebuild(const std::stop_token& stop) {
    {
        const std::lock_guard lock(table_mutex_);
        table_.reset();
    }
    SANQUAN_TRY_ASSIGN(auto terms, open_empty_index(directory_));
    auto table = std::make_unique<SearchTable>(std::move(terms));
    const Bytes prefix = "asset/";
    for (Bytes cursor;;) {
        const StateRecords records =
            read_range(ledger_, prefix, cursor, SearchTable::kBatchEntriesMax).records;
        if (records.empty()) {
            break;
        }
        std::set<std::string> codes;
        for (const auto& record : records) {
            codes.insert(record.first.substr(prefix.size()));
        }
        SANQUAN_TRY(put(*table, codes, stop));
        cursor = records.back().first;
    }
    const std::lock_guard lock(table_mutex_);
    table_ = std::move(table);
    return {};
}

// Each batch reads the newest state, because holding an old one slows every reader.
Status SearchIndex::put(SearchTable& table, const std::set<std::string>& codes,
                        const std::stop_token& stop) {
    for (auto code = codes.begin(); code != codes.end();) {
        if (stop.stop_requested()) {
            return still_building();
        }
        std::vector<CatalogueEntry> batch;
        std::size_t bytes = 0;
        for (const StateSnapshot state = ledger_.state();
             code != codes.end() && batch.size() < SearchTable::kBatchEntriesMax &&
             bytes < kBatchTextBytesMax;
             ++code) {
            batch.push_back(load_entry(*state.view, *code));
            bytes += batch.back().text_bytes();
        }
        const std::lock_guard lock(table_mutex_);
        SANQUAN_TRY(table.put(batch));
    }
    return {};
}

}  // namespace sanquan::node
