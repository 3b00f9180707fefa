#include "node/index/search_index.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

#include "contracts/policy/provision.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/provision.h"
#include "node/index/index_store.h"
#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

// The first search after a start builds the table, which takes seconds on a busy machine. Many programs do not ask twice.
constexpr auto kSearchWait = std::chrono::seconds(8);
// BOUND: only one request waits long, so that a rebuild leaves a gateway thread to those who submit.
constexpr auto kCrowdedSearchWait = std::chrono::milliseconds(20);
constexpr auto kFollowPause = std::chrono::seconds(1);
constexpr auto kFollowTime = std::chrono::hours(1);
// Indexing one dataset costs about as much as reading this many writes from the log.
constexpr std::size_t kWritesPerDataset = 100;
// BOUND: the writes that one turn reads from the log.
constexpr std::size_t kWritesPerTurn = 100'000;
// BOUND: the text whose terms are in memory at once.
constexpr std::size_t kBatchTextBytesMax = 512U << 10U;

tl::unexpected<Error> still_building() {
    return fail(Code::kTimeout, "the node is building its search index; ask again shortly");
}

bool is_closed_on_application(const StateSnapshot& state, const Chain& chain,
                              const CatalogueEntry& entry) {
    if (entry.asset.access() == wire::PUBLIC || !state.view->get(keys::channel(entry.code))) {
        return false;
    }
    const auto block = contracts::block_on(*state.view, chain, state.height.next(), state.time);
    return contracts::is_offered_on_application(*state.view, contracts::question_context(block),
                                                entry.code);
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
    is_wanted_ = true;
    follower_.wake(*this);
    changed_.wait_for(lock, ++waiting_ == 1 ? kSearchWait : kCrowdedSearchWait, is_reached);
    --waiting_;
    if (is_reached()) {
        return {};
    }
    return failure_ ? tl::unexpected(*failure_) : still_building();
}

Follower::Clock::duration SearchIndex::take_turn() {
    if (!update_ && !begin_update()) {
        return kFollowPause;
    }
    const Result<bool> is_complete = advance(*update_);
    if (is_complete && !*is_complete) {
        return {};
    }
    const std::lock_guard lock(mutex_);
    complete_ = is_complete ? std::optional(update_->to) : std::nullopt;
    failure_ = is_complete ? std::nullopt : std::optional(is_complete.error());
    update_.reset();
    changed_.notify_all();
    return is_wanted_ ? Clock::duration() : kFollowPause;
}

bool SearchIndex::begin_update() {
    const std::lock_guard lock(mutex_);
    if (!std::exchange(is_wanted_, false) &&
        (failure_ || Clock::now() >= last_asked_ + kFollowTime)) {
        return false;
    }
    if (std::exchange(is_damaged_, false)) {
        complete_.reset();
    }
    const Height head = ledger_.state().height;
    if (complete_ == head) {
        return false;
    }
    Update update;
    update.to = head;
    if (complete_ && !table_->is_worn()) {
        update.logged = *complete_;
        update.writes_left = (table_->size() + SearchTable::kBatchEntriesMax) * kWritesPerDataset;
    }
    update_ = std::move(update);
    return true;
}

Result<bool> SearchIndex::advance(Update& update) {
    if (!update.rebuilt && (update.writes_left == 0 || update.logged < update.to)) {
        if (!read_changes(update)) {
            SANQUAN_TRY(begin_rebuild(update));
        }
        return false;
    }
    if (update.rebuilt && update.codes.empty()) {
        const Bytes prefix = "asset/";
        for (const auto& record :
             read_range(ledger_, prefix, update.listed, SearchTable::kBatchEntriesMax).records) {
            update.codes.insert(record.first.substr(prefix.size()));
            update.listed = record.first;
        }
    }
    if (!update.codes.empty()) {
        SANQUAN_TRY(put_batch(update.rebuilt ? *update.rebuilt : *table_, update.codes));
        return false;
    }
    if (update.rebuilt) {
        const std::lock_guard lock(table_mutex_);
        table_ = std::move(update.rebuilt);
    }
    return true;
}

bool SearchIndex::read_changes(Update& update) const {
    if (update.writes_left == 0) {
        return false;
    }
    const std::vector<Bytes> watched{"asset/", "dataset-details/", keys::channel(""),
                                     keys::statements(kProvisionForm, "asset/")};
    std::size_t read = 0;
    const Status walked =
        ledger_.walk_changes(update.logged.next(), [&](Height height, const StateWrites& writes) {
            for (const Bytes& prefix : watched) {
                for (auto write = writes.lower_bound(prefix);
                     write != writes.end() && write->first.starts_with(prefix); ++write) {
                    update.codes.insert(write->first.substr(prefix.size()));
                }
            }
            read += writes.size() + 1;
            update.logged = height;
            return Result<bool>(height < update.to && read < kWritesPerTurn);
        });
    if (update.logged < update.to) {
        update.writes_left -= std::min(read, update.writes_left);
    }
    return walked && read > 0;
}

Status SearchIndex::begin_rebuild(Update& update) {
    {
        const std::lock_guard lock(table_mutex_);
        table_.reset();
    }
    update.codes.clear();
    SANQUAN_TRY_ASSIGN(auto terms, open_empty_index(directory_));
    update.rebuilt = std::make_unique<SearchTable>(std::move(terms));
    return {};
}

// Each batch reads the newest state, because holding an old one slows every reader.
Status SearchIndex::put_batch(SearchTable& table, std::set<std::string>& codes) {
    std::vector<CatalogueEntry> batch;
    std::size_t bytes = 0;
    for (const StateSnapshot state = ledger_.state();
         !codes.empty() && batch.size() < SearchTable::kBatchEntriesMax &&
         bytes < kBatchTextBytesMax;
         codes.erase(codes.begin())) {
        batch.push_back(load_entry(*state.view, *codes.begin()));
        batch.back().is_on_application =
            is_closed_on_application(state, ledger_.chain(), batch.back());
        bytes += batch.back().text_bytes();
    }
    const std::lock_guard lock(table_mutex_);
    return table.put(batch);
}

}  // namespace sanquan::node
