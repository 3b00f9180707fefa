#include "ledger/store/state_trim.h"

#include <algorithm>

#include "ledger/base/limits.h"
#include "ledger/state/state_outline.h"
#include "ledger/store/state_checkpoint.h"

namespace sanquan {
namespace {

// BOUND: the next block waits meanwhile.
constexpr std::uint64_t kTrimBytesMax = 512U << 20U;

}  // namespace

Result<std::unique_ptr<FileLock>> hold_segments(Env& env, const std::string& directory) {
    return env.lock_file(directory + "/prune.lock");
}

Height StateTrim::oldest_read(Readers& readers, Height height) {
    std::erase_if(readers, [](const auto& reader) { return reader.first.expired(); });
    for (const auto& reader : readers) {
        height = std::min(height, reader.second);
    }
    return height;
}

void StateTrim::keep_for(std::weak_ptr<const void> reader, Height height) {
    const std::lock_guard lock(mutex_);
    oldest_read(versions_, height);
    versions_.emplace_back(std::move(reader), height);
}

Status StateTrim::forget_before(StateBase& base, Height height) {
    std::unique_lock lock(mutex_);
    height = oldest_read(versions_, height);
    lock.unlock();
    if (const Height before = *base.history_from(); height > before) {
        walkers_.emplace_back(base.forget_before(height), before);
    }
    const Height needed = oldest_read(walkers_, *base.history_from());
    if (height.value > 0 && needed.value > 0 && needed <= height) {
        SANQUAN_TRY_ASSIGN(dead_, offset_needed_at(base, needed));
    }
    return {};
}

// A log that begins late can be opened only from a checkpoint, also after a start has cut off the last commit.
std::uint64_t StateTrim::load_checkpoints_need(Env& env, const std::string& directory,
                                               std::uint64_t records) {
    const auto names = list_checkpoints(env, directory);
    if (!names || names->size() < 2 ||
        (*names)[names->size() - 2].records + limits::kUnfinalizedDepthMax + 1 > records) {
        return 0;
    }
    const CheckpointName& oldest = names->back();
    if (checkpoint_need_.first != oldest.records || checkpoint_need_.second == 0) {
        checkpoint_need_ = {oldest.records, checkpoint_needs_from(env, oldest.path).value_or(0U)};
    }
    return checkpoint_need_.second;
}

Status StateTrim::remove_segments(Env& env, const std::string& directory, StateLog& log,
                                  std::uint64_t records, std::uint64_t segment_bytes) {
    const std::uint64_t dead = dead_.exchange(0);
    if (dead < segment_bytes || dead - segment_bytes < log.begin()) {
        return {};
    }
    const auto lock = hold_segments(env, directory);
    if (!lock) {
        return {};  // a backup is copying them
    }
    SANQUAN_TRY(log.remove_before(std::min(
        {dead, load_checkpoints_need(env, directory, records), log.begin() + kTrimBytesMax})));
    // BOUND: a sweep reads every tombstone, so one follows only when a quarter of the log has been replaced.
    if (!sweep_after_ && log.begin() - swept_ > (log.end() - log.begin()) / 4) {
        swept_ = log.begin();
        sweep_after_.emplace();
    }
    return {};
}

Status StateTrim::erase_tombstones(TombstoneStore& tombstones, std::size_t count) {
    if (sweep_after_) {
        SANQUAN_TRY_ASSIGN(Bytes after, tombstones.erase_before(swept_, *sweep_after_, count));
        sweep_after_ = after.empty() ? std::nullopt : std::optional(std::move(after));
    }
    return {};
}

}  // namespace sanquan
