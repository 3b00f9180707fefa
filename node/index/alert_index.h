// The alerts that the journal has raised so far, for the alert routes. Thread-safe.
//
// The first request ever starts a thread that reads all trades and then follows the journal, so a node that nobody asks
// pays nothing. The thread is not shared, because an inbox or a search would wait for its turns.
// Alerts are written at once, and the rules' memory now and then. After a crash, the rows since then raise the same alerts again.
#pragma once

#include <condition_variable>
#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>
#include <span>

#include "node/index/alert_memory.h"
#include "node/index/follower.h"
#include "node/index/history_index.h"
#include "node/reports/alerts/custody_watch.h"
#include "node/reports/alerts/detector.h"

namespace sanquan::node {

class AlertIndex final : public Follower::Index {
  public:
    // An empty `directory` keeps the alerts in memory.
    AlertIndex(const LedgerService& ledger, const HistoryIndex& history,
               std::filesystem::path directory);
    AlertIndex(const AlertIndex&) = delete;
    AlertIndex& operator=(const AlertIndex&) = delete;
    ~AlertIndex() override;

    // Waits briefly for the alerts up to `wanted`, and returns the height up to which they are complete.
    // kHistoryPruned, kIo, kCorrupt.
    Result<Height> reach(Height wanted);
    // kHistoryPruned if the alerts begin after `from`, because earlier blocks are lost. Ask after reach().
    [[nodiscard]] Status check_kept(Height from) const;
    // Visits the alerts after `after` until `visit` returns false. `to` must have been reached. kIo; kTimeout while
    // damaged alerts are rebuilt.
    Status walk(const alerts::AlertId& after, Height to, bool with_combinations,
                const std::function<bool(alerts::Alert&)>& visit) const;
    // The same for all alerts before `before`, newest first.
    Status walk_back(const alerts::AlertId& before,
                     const std::function<bool(alerts::Alert&)>& visit) const;

    Follower::Clock::duration take_turn() override;

  private:
    Status scan(KvRange range, Height to, const std::function<bool(alerts::Alert&)>& visit) const;
    // Goes back to what was saved, unless the present state is sound. Needs the mutex.
    Status load();
    [[nodiscard]] Result<bool> fits_ledger() const;
    [[nodiscard]] Result<Bytes> ledger_mark(Height height) const;
    Status write(KvBatch batch, Height height);
    Status save(Height complete, Height first);
    Status save_if_due(Height complete, Height first, bool is_level);
    Result<Height> advance(Height from, Height to);
    Status inspect_block(Height from, std::span<const journal::Row> rows);
    Status inspect(const journal::Row& row, const PastState& past, const ReadView& state);
    Status pass_deadlines(Height from, Height to, TimeMs time);
    void keep(const std::vector<alerts::Alert>& raised);

    const LedgerService& ledger_;
    const HistoryIndex& history_;
    const std::filesystem::path directory_;
    std::optional<IndexStore> store_;  // opened once, under the mutex

    // Only the follower uses these. They outlast a failure, so that it resumes at the same row.
    std::optional<AlertMemory> memory_;  // none until load() succeeds
    alerts::Detector detector_;
    alerts::CustodyWatch custody_;
    std::optional<alerts::Thresholds> thresholds_;
    journal::Place inspected_;
    KvBatch unwritten_;
    Height saved_;
    std::size_t unsaved_rows_ = 0;
    Follower::Clock::time_point next_save_;

    mutable std::mutex mutex_;  // guards what follows
    std::condition_variable changed_;
    Height wanted_;
    Height complete_;
    Height first_;  // with alerts, if lost blocks were passed over
    std::optional<Error> failure_;

    Follower follower_;
};

}  // namespace sanquan::node
