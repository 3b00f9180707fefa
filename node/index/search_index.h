// Keeps a SearchTable level with the ledger, for the asset routes. Thread-safe.
//
// The first search makes the follower build the table from the state, so a node that nobody searches pays nothing.
// It then follows the state's changes, and rests when nobody has searched for an hour.
#pragma once

#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "node/index/follower.h"
#include "node/index/search_table.h"
#include "node/ledger_service.h"

namespace sanquan::node {

class SearchIndex final : public Follower::Index {
  public:
    // An empty `directory` keeps the terms in memory.
    SearchIndex(const LedgerService& ledger, Follower& follower, std::filesystem::path directory)
        : ledger_(ledger), follower_(follower), directory_(std::move(directory)) {}

    // Answers from a table that covers every block before the call. kTimeout while it is built, kIo, kCorrupt.
    Result<SearchResult> find(const SearchQuestion& question);

    Follower::Clock::duration take_turn() override;

  private:
    using Clock = Follower::Clock;

    // The way to one height, which takes several turns.
    struct Update {
        Height logged;  // `codes` has the changes up to this block
        Height to;
        std::size_t writes_left = 0;  // with more to read, a rebuild is cheaper; 0: rebuild
        std::set<std::string> codes;  // of the assets that are yet to be put
        std::unique_ptr<SearchTable> rebuilt;  // none: the present table is brought up to date
        Bytes listed;                          // the last key that the rebuild has read
    };

    Status reach(Height wanted);
    // Returns false when there is nothing to do.
    bool begin_update();
    // Returns whether the update is complete.
    Result<bool> advance(Update& update);
    // Returns false when the log cannot tell what changed, or not cheaply.
    bool read_changes(Update& update) const;
    Status begin_rebuild(Update& update);
    Status put_batch(SearchTable& table, std::set<std::string>& codes);

    const LedgerService& ledger_;
    Follower& follower_;
    const std::filesystem::path directory_;
    std::optional<Update> update_;  // only the follower uses it

    std::mutex table_mutex_;
    std::unique_ptr<SearchTable> table_;  // only the follower changes it; none while it is built

    std::mutex mutex_;  // guards what follows
    std::condition_variable changed_;
    std::optional<Height> complete_;
    std::optional<Error> failure_;
    bool is_wanted_ = false;
    bool is_damaged_ = false;
    unsigned waiting_ = 0;
    Clock::time_point last_asked_;
};

}  // namespace sanquan::node
