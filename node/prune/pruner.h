// Pruner: drops the history that is older than `history.keep_hours` and that enough archive nodes have confirmed (D13).
//
// Every node has one, which also answers for an archive node. Only a node that prunes starts its strand. Thread-safe.
#pragma once

#include <filesystem>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "ledger/model/genesis.h"
#include "ledger/store/block_store.h"
#include "ledger/store/state_store.h"
#include "node/base/config.h"
#include "node/base/strand.h"
#include "node/executor/executor.h"
#include "node/ledger_service.h"
#include "node/net/peer_message.h"
#include "node/prune/archive.h"

namespace sanquan::node {

struct PrunerParts {
    const Genesis& genesis;
    HistoryConfig config;
    std::filesystem::path data_dir;
    BlockStore& blocks;
    StateStore& state;
    const Executor& executor;
    PeerNetwork& network;
    std::function<void(const Error&)> on_failure;  // of a write: the node must stop
};

class Pruner {
  public:
    explicit Pruner(PrunerParts parts) : parts_(std::move(parts)) {}

    void start();
    void stop() { strand_.stop(); }

    [[nodiscard]] HistoryStatus status() const;
    // Reads the disk, and names only blocks that are synced to it.
    [[nodiscard]] ArchivedMessage answer(const FetchArchivedMessage& question) const;
    // From a listed peer.
    void on_answer(const PeerInfo& peer, const ArchivedMessage& answer);

  private:
    using Clock = Strand::Clock;

    [[nodiscard]] Height whole_from() const;
    [[nodiscard]] std::vector<Confirmations::Entry> confirming(Clock::time_point now) const;
    [[nodiscard]] bool may_confirm(const PeerInfo& peer) const;
    Clock::time_point take_turn();
    void begin_round();
    Status find_due();
    // Whether blocks were dropped, so that more may follow at once.
    Result<bool> drop_some(Height confirmed);
    void report(const std::vector<Confirmations::Entry>& archives, const Status& outcome);

    const PrunerParts parts_;

    // The strand's own.
    Confirmations confirmations_;
    Clock::time_point next_round_;
    Clock::time_point next_turn_;
    Clock::time_point last_confirmed_ = Clock::now();  // that nothing waited for an archive
    Height due_;                                       // the first block that is to stay
    std::uint64_t loose_blocks_ = 0;                   // dropped since the last compaction
    std::uint64_t loose_transactions_ = 0;

    mutable std::mutex mutex_;                        // guards what follows
    std::map<std::string, ArchivedMessage> answers_;  // by name, until the next turn
    HistoryStatus reported_;

    Strand strand_{"prune"};  // last, so that it ends first
};

}  // namespace sanquan::node
