// Decides when the follower adds blocks to the history index, so that questions seldom wait for it.
//
// Trades come first. While blocks arrive quickly and nobody has waited for the index lately, it takes about 1 % of a core.
// It does not put off blocks that have a trace (contracts/block_trace.h).
// Only the follower's thread calls it.
#pragma once

#include "node/index/follower.h"
#include "node/index/history_index.h"

namespace sanquan::node {

class HistoryPace final : public Follower::Index {
  public:
    static constexpr std::chrono::seconds kQuietPause{1};

    HistoryPace(const LedgerService& ledger, HistoryIndex& index)
        : ledger_(ledger), index_(index), seen_(ledger.state().height) {}

    Follower::Clock::duration take_turn() override;

  private:
    const LedgerService& ledger_;
    HistoryIndex& index_;
    Height seen_;
    Follower::Clock::duration pause_ = kQuietPause;
    Follower::Clock::time_point next_work_;  // while it yields
};

}  // namespace sanquan::node
