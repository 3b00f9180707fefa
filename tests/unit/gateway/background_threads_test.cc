// Goal: a long list holds up no other caller, and a long rebuild holds up no other index.
// Method: work that does not end until the test lets it.
#include <sys/resource.h>

#include <atomic>
#include <condition_variable>

#include "node/gateway/http/list_threads.h"
#include "node/index/follower.h"
#include "node/index/usual_priority.h"
#include "tests/support/catch.h"
#include "tests/unit/gateway/kept_ledger.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

void wait_until_stopped(const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any().wait(lock, stop, [] { return false; });
}

struct QueuedLists {
    explicit QueuedLists(const ListThreads::Limits& limits) : threads(limits) {}

    void post_endless(const ListThreads::Caller& caller) {
        const auto endless = [this](const std::stop_token& stop) {
            ++started;
            wait_until_stopped(stop);
        };
        threads.post(caller, endless, [this] { ++refused; });
    }

    std::atomic<std::size_t> started = 0;
    std::atomic<std::size_t> refused = 0;
    ListThreads threads;
};

TEST_CASE("one caller cannot take every list thread", "[gateway][listing]") {
    std::atomic<bool> is_answered = false;
    QueuedLists lists(ListThreads::kLists);
    const bool is_member = GENERATE(true, false);
    for (const char* address : {"192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4"}) {
        lists.post_endless({is_member ? "X-GREEDY" : address, is_member});
    }
    REQUIRE(eventually([&] { return lists.started == 2; }));
    lists.threads.post(
        {"X-OTHER", true}, [&](const std::stop_token&) { is_answered = true; }, [] {});
    CHECK(eventually([&] { return is_answered.load(); }));
    CHECK(lists.started == 2);
    CHECK(lists.refused == 0);

    for (std::size_t queued = 0; lists.refused == 0; ++queued) {
        REQUIRE(queued <= ListThreads::kLists.waiting_per_caller);
        lists.post_endless({is_member ? "X-GREEDY" : "192.0.2.1", is_member});
    }
    lists.post_endless({"X-OTHER", true});
    CHECK(lists.refused == 1);
}

TEST_CASE("reports run at a lower priority than the thread that asks", "[gateway]") {
    const int own = ::getpriority(PRIO_PROCESS, 0);
    std::atomic<int> found = PRIO_MAX;
    ListThreads reports(ListThreads::kReports);
    reports.post(
        {"X-A", true}, [&](const std::stop_token&) { found = ::getpriority(PRIO_PROCESS, 0); },
        [] {});
    REQUIRE(eventually([&] { return found != PRIO_MAX; }));
    CHECK((found > own || own == PRIO_MAX - 1));
    CHECK(::getpriority(PRIO_PROCESS, 0) == own);
}

TEST_CASE("a report that waits too long is refused while the others still run", "[gateway]") {
    auto limits = ListThreads::kReports;
    limits.wait = std::chrono::milliseconds(50);
    QueuedLists reports(limits);
    for (const char* member : {"X-A", "X-A", "X-B", "X-C", "X-D"}) {
        reports.post_endless({member, true});
    }
    CHECK(eventually([&] { return reports.started + reports.refused == 5; }));
    CHECK(reports.started <= limits.running);
}

TEST_CASE("the inbox and the shop answer while reports and exports take all their threads",
          "[gateway]") {
    RoutedLedger api;
    for (ListThreads* threads : {&api.router().report_threads(), &api.router().page_threads()}) {
        for (const char* member : {"X-A", "X-B", "X-C", "X-D"}) {
            threads->post({member, true}, wait_until_stopped, [] {});
        }
        for (std::size_t i = 0; i < ListThreads::kLists.waiting_per_caller; ++i) {
            threads->post({"X-OW", true}, wait_until_stopped, [] {});
        }
    }
    for (const char* target :
         {"/v1/waiting?limit=8", "/v1/waiting", "/v1/shop", "/v1/market/orders"}) {
        CHECK_FALSE(api.text("X-OW", target).empty());
    }
    for (const char* target : {"/v1/reports/due", "/v1/waiting?at=0", "/v1/books/month"}) {
        CHECK(api.ask("X-OW", target).body.find("busy with other reports") != std::string::npos);
    }
    CHECK(api.ask("X-OW", "/v1/deals").status == 429);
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

TEST_CASE("an index that a report wakes first keeps the usual priority", "[gateway]") {
    struct Probe final : Follower::Index {
        Follower::Clock::duration take_turn() override {
            found = ::getpriority(PRIO_PROCESS, 0);
            return std::chrono::hours(1);
        }
        std::atomic<int> found = PRIO_MAX;
    } probe;
    run_at_usual_priority([] {});  // as the gateway does when it opens the history
    Follower follower;
    ListThreads reports(ListThreads::kReports);
    reports.post({"X-A", true}, [&](const std::stop_token&) { follower.wake(probe); }, [] {});
    REQUIRE(eventually([&] { return probe.found != PRIO_MAX; }));
    CHECK(probe.found == ::getpriority(PRIO_PROCESS, 0));
}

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
