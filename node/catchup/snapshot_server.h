// Hands a snapshot of the state to a node that begins (D13): its outline, then its entries, chunk by chunk.
//
// Costs little: the entries stand in the state log already, so that only the outline of a snapshot is kept in memory. At
// most two are, each for as long as somebody asks for its chunks, and a peer has one place, so that it cannot shut out the
// others. Asked by listed nodes alone, within the same rate as for ranges (range_server.h). Runs on the worker pool;
// thread-safe.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <mutex>

#include "ledger/model/genesis.h"
#include "ledger/store/state_store.h"
#include "node/catchup/range_server.h"

namespace sanquan::node {

class SnapshotServer {
  public:
    using Clock = std::chrono::steady_clock;
    static constexpr std::size_t kSnapshotsMax = 2;
    static constexpr auto kUnusedLimit =
        std::chrono::seconds(60);                           // then another one may take the place
    static constexpr std::size_t kPartBytes = 512U << 10U;  // of an answer

    SnapshotServer(const BlockStore& blocks, const StateStore& state, const RangeServer& ranges)
        : blocks_(blocks), state_(state), ranges_(ranges) {}

    // Of block `request.height`, else of the newest above it; without headers when there is none, or no place for one.
    // `key` is the asker's.
    [[nodiscard]] SnapshotMessage answer(const FetchSnapshotMessage& request, const SpkiHash& key,
                                         Clock::time_point now = Clock::now());
    // Adds the trust file to the first part of a snapshot after epoch 0. The first release cannot read it.
    void add_trust(const Genesis& genesis, SnapshotMessage& message) const;
    // Without leaves when that snapshot is not here.
    [[nodiscard]] ChunkMessage answer(const FetchChunkMessage& request, const SpkiHash& key,
                                      Clock::time_point now = Clock::now());

  private:
    using SharedOutline = std::shared_ptr<const StateOutline>;
    struct Asker {
        SpkiHash key;
        bool has_chosen = false;  // asks for chunks, not for an offer
        Clock::time_point now;
    };
    struct Held {
        SharedOutline outline;
        bool is_chosen = false;
        Clock::time_point used;
    };
    // These two give the asker its place.
    [[nodiscard]] SharedOutline find(Height height, const Asker& asker);
    [[nodiscard]] SharedOutline make(Height height, const Asker& asker);
    [[nodiscard]] SharedOutline newest_from(Height height, const Asker& asker);
    [[nodiscard]] bool has_room(const Asker& asker);
    // The newest block that is finalized by a certificate of its own and sealed by a successor.
    [[nodiscard]] std::optional<Height> newest_sealed() const;
    [[nodiscard]] Result<SnapshotMessage> certified(Height height) const;

    const BlockStore& blocks_;
    const StateStore& state_;
    const RangeServer& ranges_;
    std::mutex making_;
    std::mutex mutex_;               // guards what follows
    std::map<SpkiHash, Held> held_;  // by asker
};

}  // namespace sanquan::node
