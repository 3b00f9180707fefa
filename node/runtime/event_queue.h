// The events that wait for the replica, among them the ticks of its clock.
//
// Owned by the effects runner. post() is for any thread; all other functions run on the consensus strand.
#pragma once

#include <chrono>
#include <deque>
#include <utility>

#include "consensus/replica.h"
#include "node/base/strand.h"

namespace sanquan::node {

class EventQueue {
  public:
    EventQueue(Strand& strand, std::chrono::milliseconds tick) : strand_(strand), tick_(tick) {}

    // Runs `task` on the consensus strand, where it may push events.
    void post(Strand::Task task) { strand_.post(std::move(task)); }

    void push(consensus::Event event) { events_.push_back(std::move(event)); }
    void push_first(consensus::Event event) { events_.push_front(std::move(event)); }
    [[nodiscard]] bool empty() const { return events_.empty(); }
    consensus::Event pop();

    void start_clock() { last_tick_ = Strand::Clock::now(); }
    // Puts the ticks that have elapsed at the front.
    void push_ticks();
    [[nodiscard]] Strand::Clock::time_point next_tick() const { return last_tick_ + tick_; }

  private:
    Strand& strand_;
    std::chrono::milliseconds tick_;
    Strand::Clock::time_point last_tick_;
    std::deque<consensus::Event> events_;
};

}  // namespace sanquan::node
