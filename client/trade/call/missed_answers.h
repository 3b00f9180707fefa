// Paid answers that the proxy could not hand over, because their program had left. Any thread.
//
// The next equal request takes such a call's id, and so gets the seller's stored answer for free.
#pragma once

#include <algorithm>
#include <chrono>
#include <deque>
#include <mutex>
#include <string>

#include "client/trade/call/call_request.h"

namespace sanquan::trade {

class MissedAnswers {
  public:
    using Moment = std::chrono::steady_clock::time_point;

    // An empty id adds nothing.
    void add(const CallRequest& request, const std::string& id, Moment now) {
        if (!id.empty()) {
            const std::scoped_lock lock(mutex_);
            missed_.push_back({digest_of_request(request), id, now + kKept});
        }
    }

    // The id, once; empty if no such answer is missed.
    std::string take(const CallRequest& request, Moment now) {
        const std::scoped_lock lock(mutex_);
        while (!missed_.empty() && (missed_.size() > kMissedMax || missed_.front().until < now)) {
            missed_.pop_front();
        }
        const auto found = missed_.empty() ? missed_.end()
                                           : std::ranges::find(missed_, digest_of_request(request),
                                                               &Missed::request);
        if (found == missed_.end()) {
            return {};
        }
        std::string id = std::move(found->id);
        missed_.erase(found);
        return id;
    }

  private:
    // As with a cut `sanquan call`, the same request asks for a fresh answer after this time.
    static constexpr std::chrono::minutes kKept{10};
    static constexpr std::size_t kMissedMax = 1'024;

    struct Missed {
        std::uint64_t request = 0;
        std::string id;
        Moment until;
    };

    std::mutex mutex_;
    std::deque<Missed> missed_;
};

}  // namespace sanquan::trade
