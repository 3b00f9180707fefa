// StateTrim: removes the oldest segments of the state log, and their tombstones, while the node runs.
//
// A segment goes when no height that is still kept, no reader and no checkpoint needs it. The oldest goes first, so that a
// crash leaves a log that merely begins later.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/store/state_log.h"
#include "ledger/store/tombstone_store.h"

namespace sanquan {

// No segment is removed from the state in `directory` while the lock is held. kDirectoryLocked while one is being removed.
Result<std::unique_ptr<FileLock>> hold_segments(Env& env, const std::string& directory);

class StateTrim {
  public:
    // Keeps the past from `height` on for as long as `reader` lives. Thread-safe.
    void keep_for(std::weak_ptr<const void> reader, Height height);
    // Gives up the past before `height`, which is folded into the base. One thread at a time; kIo, kCorrupt.
    Status forget_before(StateBase& base, Height height);

    // These two belong to the thread that appends to the log, which has `records`. After an error: stop.
    Status remove_segments(Env& env, const std::string& directory, StateLog& log,
                           std::uint64_t records, std::uint64_t segment_bytes);
    Status erase_tombstones(TombstoneStore& tombstones, std::size_t count);

  private:
    using Readers = std::vector<std::pair<std::weak_ptr<const void>, Height>>;
    // The lowest of `height` and what the readers need; forgets those that are gone.
    static Height oldest_read(Readers& readers, Height height);
    std::uint64_t load_checkpoints_need(Env& env, const std::string& directory,
                                        std::uint64_t records);

    std::mutex mutex_;  // guards the next one
    Readers versions_;
    Readers walkers_;                      // that hold an earlier StateBase::history_from()
    std::atomic<std::uint64_t> dead_ = 0;  // offset below which no kept height needs the log

    std::pair<std::uint64_t, std::uint64_t> checkpoint_need_;  // by the oldest one's records
    std::uint64_t swept_ = 0;           // offset before which tombstones are being erased, or were
    std::optional<Bytes> sweep_after_;  // while they are
};

}  // namespace sanquan
