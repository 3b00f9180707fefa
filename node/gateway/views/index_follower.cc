#include "node/gateway/views/index_follower.h"

#include <pthread.h>

#include <chrono>
#include <utility>

#include "node/base/log.h"

namespace sanquan::node {

IndexFollower::IndexFollower(const LedgerService& ledger, std::shared_ptr<HistoryIndex> index)
    : ledger_(ledger), index_(std::move(index)), thread_([this] { run(); }) {}

IndexFollower::~IndexFollower() {
    {
        const std::lock_guard lock(mutex_);
        is_stopping_ = true;
    }
    wake_.notify_one();
    thread_.join();
}

bool IndexFollower::rest(HistoryIndex::Clock::duration time) {
    std::unique_lock lock(mutex_);
    return !wake_.wait_for(lock, time, [this] { return is_stopping_; });
}

void IndexFollower::run() {
    using namespace std::chrono_literals;
    using Clock = HistoryIndex::Clock;
    constexpr int kRestPerWork = 100;
    pthread_setname_np(pthread_self(), "index");
    Height seen = ledger_.state().height;
    Clock::time_point next_turn;  // while it yields
    for (Clock::duration pause = 1s; rest(pause);) {
        const Height head = ledger_.state().height;
        const auto start = Clock::now();
        // After a whole second, one new block may be a mere heartbeat.
        const bool is_busy = head > (pause < 1s ? seen : seen.next());
        const bool yields = is_busy && start > index_->last_awaited() + 1min;
        seen = head;
        pause = 1s;
        if (yields && start < next_turn) {
            continue;
        }
        if (const Status status = index_->follow(yields ? 10ms : 100ms); !status) {
            log(LogLevel::kWarn, "journal_behind", {{"why", to_string(status.error())}});
            pause = 1min;
        } else if (yields) {
            next_turn = start + (Clock::now() - start) * kRestPerWork;
        } else if (index_->indexed() < head) {
            pause = 5ms;
        }
    }
}

}  // namespace sanquan::node
