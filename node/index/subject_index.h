// Stores the lists of node/reports/subjects, and keeps them level with the state. Thread-safe.
//
// It is built from the present state and the log of its changes, so it needs no old block. It survives a restart, even half built.
#pragma once

#include <atomic>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <vector>

#include "node/index/follower.h"
#include "node/index/index_store.h"
#include "node/ledger_service.h"
#include "node/reports/subjects/lists.h"

namespace sanquan::node {

class SubjectIndex final : public Follower::Index {
  public:
    using Clock = Follower::Clock;
    static constexpr std::chrono::seconds kPatience{2};

    // `read` has every entry of `state`, however far the ledger moves on, and may have later ones too.
    struct Level {
        StateSnapshot state;
        reports::subjects::ReadEntries read;
    };

    // An empty `folder` keeps the lists in memory.
    SubjectIndex(const LedgerService& ledger, std::filesystem::path folder)
        : ledger_(ledger), folder_(std::move(folder)) {}

    // The present state with its lists. kTimeout if they are not complete after so much work; kIo.
    Result<Level> open(Clock::duration patience = kPatience);
    // The same, but nothing if its disk fails. Deadlines run on meanwhile, so the caller scans the state.
    Result<std::optional<Level>> open_if_sound();

    Clock::duration take_turn() override;

  private:
    struct Progress {
        Height level;            // the changes up to this block are filed
        Height seen;             // the latest state from which a record was read
        std::size_t tables = 0;  // whose records were all filed once
        Bytes cursor = {};       // the last such key of the next table
    };
    struct Replaced;

    // All of these need the mutex.
    Result<std::optional<StateSnapshot>> work_until(Clock::time_point end);
    Status load();
    Status begin_anew();
    Result<std::optional<StateSnapshot>> step();
    bool gather_changes(Height head, std::set<Bytes>& keys);
    void gather_unfiled(std::set<Bytes>& keys);
    Status file(const ReadView& state, const Bytes& key, KvBatch& batch);

    const LedgerService& ledger_;
    const std::filesystem::path folder_;
    std::atomic<std::uint64_t> filed_ = 0;  // records since the lists were last level

    std::timed_mutex mutex_;  // guards what follows; readers use the store without it
    std::optional<IndexStore> store_;
    std::optional<Progress> progress_;
    Height stored_level_;
    std::vector<std::weak_ptr<Replaced>> readers_;
};

}  // namespace sanquan::node
