// TombstoneStore: deleted keys and the places of their tombstones, on a KvStore.
//
//   key   := state key with every 00 written as 00 FF ‖ 00 01 ‖ height (8, big-endian)
//   value := position (8) ‖ offset (8)
// The escaping keeps the order of state keys. Entries are written with each block and synced with
// checkpoints; what a crash loses between them comes again with the replay of the log. All of it is
// derived from the state log, and made again from there when it is lost.
#pragma once

#include <array>
#include <atomic>
#include <memory>
#include <string>
#include <vector>

#include "ledger/model/state_table.h"
#include "ledger/state/state_base.h"
#include "ledger/store/env.h"
#include "ledger/store/kv_store.h"

namespace sanquan {

// Whether the folder tombstones in a state directory has been filled to the end; without that
// open_tombstones() makes it anew.
bool has_tombstones(Env& env, const std::string& directory);
// Opens that folder, a LevelDB database. Where it is missing, was not finished or is too damaged to
// be opened, it is made anew from the whole state log beside it. kCorrupt (the log), kIo,
// kDirectoryLocked.
Result<std::shared_ptr<KvStore>> open_tombstones(Env& env, const std::string& directory);

// The place of the tombstone that `key` got at `height`, if the index holds it; kIo, kCorrupt.
Result<std::optional<StatePlaceInLog>> find_tombstone(const KvStore& kv, ByteView key,
                                                      Height height);

class TombstoneStore final : public TombstoneIndex {
  public:
    explicit TombstoneStore(std::shared_ptr<KvStore> kv) : kv_(std::move(kv)) {}

    // Remembers a deletion for the next write().
    void add(ByteView key, Height height, StatePlaceInLog place);
    // Makes what was added readable.
    Status write();
    // Makes everything added so far readable and durable.
    Status sync();
    // Looks at `count` records after the key `after`, and erases those whose tombstone lies before `offset`. Returns the
    // key to go on after, or empty bytes at the end.
    Result<Bytes> erase_before(std::uint64_t offset, const Bytes& after, std::size_t count);

    Result<std::optional<StatePlaceInLog>> first_after(ByteView key, Height at) const override;
    Result<std::optional<Bytes>> key_before(ByteView key) const override;

  private:
    enum class Deletions : std::uint8_t { kUnknown, kNone, kPossible };

    bool may_have_deletions(StateTable table) const;

    std::shared_ptr<KvStore> kv_;
    KvBatch added_;
    std::vector<KvBatch> unsynced_;
    // Most tables never lose a key, so a read of their past needs no search among all deletions.
    // INVARIANT: nothing else adds to the database while this object is in use.
    mutable std::array<std::atomic<Deletions>, kStateTables> deletions_{};
};

// Adds every deletion in the state log in `directory`, durably; kCorrupt, kIo.
Status add_all_tombstones(Env& env, const std::string& directory, TombstoneStore& tombstones);

}  // namespace sanquan
