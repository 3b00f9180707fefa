// A thread that keeps the history index up to date, so that questions seldom wait for it.
//
// Trades come first. While blocks arrive quickly and nobody has waited for the index lately, it takes about 1 % of a core.
#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <thread>

#include "node/gateway/views/history_index.h"

namespace sanquan::node {

class IndexFollower {
  public:
    IndexFollower(const LedgerService& ledger, std::shared_ptr<HistoryIndex> index);
    IndexFollower(const IndexFollower&) = delete;
    IndexFollower& operator=(const IndexFollower&) = delete;
    ~IndexFollower();

  private:
    void run();
    // Returns false when the follower is to stop.
    bool rest(HistoryIndex::Clock::duration time);

    const LedgerService& ledger_;
    std::shared_ptr<HistoryIndex> index_;
    std::mutex mutex_;
    std::condition_variable wake_;
    bool is_stopping_ = false;
    std::thread thread_;  // last, because it uses the rest
};

}  // namespace sanquan::node
