// The alerts that the journal has raised so far, for the alert routes. Thread-safe.
//
// The first request makes the follower read all trades and then follow the journal, so a node that nobody asks
// pays nothing. The detector's memory is not saved, and each run of the node therefore begins with an empty store.
#pragma once

#include <condition_variable>
#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>

#include "node/index/follower.h"
#include "node/index/history_index.h"
#include "node/reports/alerts/custody_watch.h"
#include "node/reports/alerts/detector.h"

namespace sanquan::node {

class AlertIndex final : public Follower::Index {
  public:
    // An empty `directory` keeps the alerts in memory.
    AlertIndex(const LedgerService& ledger, const HistoryIndex& history, Follower& follower,
               std::filesystem::path directory);

    // Waits briefly for the alerts up to `wanted`, and returns the height up to which they are complete.
    // kHistoryPruned, kIo, kCorrupt.
    Result<Height> reach(Height wanted);
    // kHistoryPruned if the alerts begin after `from`, because earlier blocks are lost. Ask after reach().
    [[nodiscard]] Status check_kept(Height from) const;
    // Visits the alerts after `after` until `visit` returns false. `to` must have been reached. kIo; kTimeout while
    // damaged alerts are rebuilt.
    Status walk(const alerts::AlertId& after, Height to,
                const std::function<bool(alerts::Alert&)>& visit) const;
    // The same for the alerts before `before`, newest first.
    Status walk_back(const alerts::AlertId& before,
                     const std::function<bool(alerts::Alert&)>& visit) const;

    Follower::Clock::duration take_turn() override;

  private:
    Status scan(KvRange range, Height to, const std::function<bool(alerts::Alert&)>& visit) const;
    Status start_over();  // needs the mutex
    Result<Height> advance(Height from, Height to);
    Status inspect(const journal::Row& row);
    Status pass_deadlines(Height from, Height to, TimeMs time);
    void keep(const std::vector<alerts::Alert>& raised);

    const LedgerService& ledger_;
    const HistoryIndex& history_;
    Follower& follower_;
    IndexStore store_;

    // Only the follower uses these. They outlast a failure, so that it resumes at the same row.
    alerts::Detector detector_;
    alerts::CustodyWatch custody_;
    std::optional<alerts::Thresholds> thresholds_;
    std::optional<journal::Place> inspected_;
    KvBatch unwritten_;

    mutable std::mutex mutex_;  // guards what follows
    std::condition_variable changed_;
    Height wanted_;
    Height complete_;
    Height first_;  // with alerts, if lost blocks were passed over
    std::optional<Error> failure_;
    bool is_started_ = false;
};

}  // namespace sanquan::node
