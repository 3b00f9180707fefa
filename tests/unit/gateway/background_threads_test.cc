// Goal: a long list holds up no other caller, and a long rebuild holds up no other index.
// Method: work that does not end until the test lets it.
#include <atomic>
#include <condition_variable>

#include "node/gateway/http/list_threads.h"
#include "node/index/follower.h"
#include "tests/support/catch.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

TEST_CASE("one caller cannot take every list thread", "[gateway][listing]") {
    std::atomic<std::size_t> started = 0;
    std::atomic<bool> is_answered = false;
    ListThreads threads;
    const auto endless = [&](const std::stop_token& stop) {
        ++started;
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any().wait(lock, stop, [] { return false; });
    };
    const bool is_member = GENERATE(true, false);
    for (const char* address : {"192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4"}) {
        REQUIRE(threads.post({is_member ? "X-GREEDY" : address, is_member}, endless));
    }
    REQUIRE(eventually([&] { return started == 2; }));
    REQUIRE(threads.post({"X-OTHER", true}, [&](const std::stop_token&) { is_answered = true; }));
    CHECK(eventually([&] { return is_answered.load(); }));
    CHECK(started == 2);

    std::size_t queued = 0;
    while (threads.post({is_member ? "X-GREEDY" : "192.0.2.1", is_member}, endless)) {
        REQUIRE(++queued <= ListThreads::kWaitingPerCallerMax);
    }
    CHECK(threads.post({"X-OTHER", true}, [](const std::stop_token&) {}));
}

class CountedIndex final : public Follower::Index {
  public:
    explicit CountedIndex(Follower::Clock::duration pause) : pause_(pause) {}
    Follower::Clock::duration take_turn() override {
        ++turns_;
        return pause_;
    }
    [[nodiscard]] std::uint64_t turns() const { return turns_; }

  private:
    Follower::Clock::duration pause_;
    std::atomic<std::uint64_t> turns_ = 0;
};

TEST_CASE("a resting index gets a turn when it is woken, beside a busy one", "[gateway]") {
    CountedIndex busy(std::chrono::seconds(0));
    CountedIndex resting(std::chrono::hours(1));
    Follower follower;
    follower.wake(busy);
    for (std::uint64_t turn = 1; turn <= 3; ++turn) {
        follower.wake(resting);
        REQUIRE(eventually([&] { return resting.turns() == turn; }));
    }
    const std::uint64_t so_far = busy.turns();
    CHECK(eventually([&] { return busy.turns() > so_far; }));
    CHECK(resting.turns() == 3);
}

}  // namespace
}  // namespace sanquan::node
