// Keeps a SearchTable level with the ledger, for the asset routes. Thread-safe.
//
// The first search starts a thread that builds the table from the state, so a node that nobody searches pays nothing.
// The thread then follows the state's changes, and rests when nobody has searched for an hour.
#pragma once

#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <thread>
#include <utility>

#include "node/gateway/catalogue/search_table.h"
#include "node/ledger_service.h"

namespace sanquan::node {

class SearchIndex {
  public:
    // An empty `directory` keeps the terms in memory.
    SearchIndex(const LedgerService& ledger, std::filesystem::path directory)
        : ledger_(ledger), directory_(std::move(directory)) {}

    // Answers from a table that covers every block before the call. kTimeout while it is built, kIo, kCorrupt.
    Result<SearchResult> find(const SearchQuestion& question);

  private:
    using Clock = std::chrono::steady_clock;

    Status reach(Height wanted);
    void follow(const std::stop_token& stop);
    Status advance(std::optional<Height> from, Height to, const std::stop_token& stop);
    Status rebuild(const std::stop_token& stop);
    Status put(SearchTable& table, const std::set<std::string>& codes, const std::stop_token& stop);

    const LedgerService& ledger_;
    const std::filesystem::path directory_;

    std::mutex table_mutex_;
    std::unique_ptr<SearchTable> table_;  // only the thread changes it; none while it is built

    std::mutex mutex_;  // guards what follows
    std::condition_variable_any changed_;
    std::optional<Height> complete_;
    std::optional<Error> failure_;
    bool is_wanted_ = false;
    bool is_damaged_ = false;
    unsigned waiting_ = 0;
    Clock::time_point last_asked_;
    std::jthread thread_;  // last, so that it ends first
};

}  // namespace sanquan::node
