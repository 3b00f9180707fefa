// Goal: the watch raises each alarm, and neither a liar nor ordinary life raises one. Method: made-up vitals and times.
#include "node/service/health_watch.h"

#include <catch2/catch.hpp>

#include "ledger/display/time_left.h"

namespace sanquan::node {
namespace {

struct WatchedNode {
    WatchedNode() {
        vitals.status.name = "a";
        vitals.listed = vitals.validators = {"a", "b", "c", "d"};
        vitals.connected = {"b", "c", "d"};
        vitals.has_listed_key = true;
    }
    void pass(int seconds, std::uint64_t blocks_each, const std::set<std::string>& voters) {
        for (int i = 0; i < seconds; ++i) {
            now += std::chrono::seconds(1);
            vitals.status.height.value += blocks_each;
            for (const std::string& name : voters) {
                ++vitals.votes_heard[name];
            }
            watch.look(vitals, now);
        }
    }
    [[nodiscard]] NodeHealth health() const { return watch.judge(vitals, now); }

    HealthWatch::Clock::time_point now;
    HealthWatch watch{std::chrono::seconds(35), now};
    HealthReadings vitals;
};

TEST_CASE_METHOD(WatchedNode, "six validators need five, and followers do not count",
                 "[node][health]") {
    vitals.listed = vitals.validators = {"a", "b", "c", "d", "e", "f"};
    vitals.listed.insert("audit");
    vitals.connected.insert("audit");
    CHECK(health().reason == "no quorum: 4 of 6 connected, 5 needed");
    vitals.connected.insert("e");
    CHECK(health().is_ready());
    vitals.has_listed_key = false;
    CHECK(health().reason == "no quorum: 5 of 6 connected, 4 voting, 5 needed");
}

TEST_CASE_METHOD(WatchedNode, "one validator cannot tell a node that it is behind",
                 "[node][health]") {
    vitals.claims = {Height{1'000'000}, Height{0}};
    CHECK(health().is_ready());
    vitals.claims.push_back(Height{800});
    CHECK(health().reason == "catching up, 800 to go");
    pass(3, 0, {});
    CHECK(health().reason == "needs block 1, which no peer has sent");
    pass(1, 100, {});
    CHECK(health().reason == "catching up, 700 to go");
}

TEST_CASE_METHOD(WatchedNode, "the time that is left follows the gap of the last minute",
                 "[node][health]") {
    vitals.claims.assign(2, Height{100'000});
    pass(2, 100, {});
    CHECK(minutes_left_in(health().reason) == 0);
    pass(8, 100, {});
    CHECK(health().reason == "catching up, 99000 to go, about 17 min left");
    pass(100, 10, {});
    CHECK(minutes_left_in(health().reason) == 164);
    vitals.claims.assign(2, Height{200'000});
    pass(1, 10, {});
    CHECK(health().reason == "catching up, 197990 to go");
    CHECK(minutes_left_in("") == 0);
}

TEST_CASE_METHOD(WatchedNode, "a validator is silent only while the others vote",
                 "[node][health]") {
    pass(9, 0, {});
    pass(9, 64, {"b"});
    pass(2, 1, {"b", "c"});
    CHECK(health().voting == 4);
    pass(1, 1, {"b", "c"});
    CHECK(health().voting == 3);
    pass(1, 1, {"b", "c", "d"});
    CHECK(health().voting == 4);
    pass(35, 0, {});
    CHECK(health().is_ready());
    pass(1, 0, {});
    CHECK(health().reason == "stalled: no block for 36 s");
}

TEST_CASE_METHOD(WatchedNode, "a validator with a new vote key counts only once it has voted",
                 "[node][health]") {
    vitals.rekeyed = {"d"};
    CHECK(health().voting == 4);  // a node that has just started knows no better
    pass(1, 1, {"b", "c", "d"});
    CHECK(health().voting == 4);
    watch.on_connected("d", /*displaces=*/false, now, vitals.votes_heard["d"]);
    CHECK(health().voting == 3);
    pass(1, 1, {"b", "c", "d"});
    CHECK(health().voting == 4);
}

TEST_CASE_METHOD(WatchedNode, "a lost machine's last votes do not vouch for its replacement",
                 "[node][health]") {
    vitals.rekeyed = {"d"};
    vitals.votes_heard = {{"b", 2}, {"c", 2}, {"d", 2}};  // no look has counted them yet
    watch.on_connected("d", /*displaces=*/false, now, 2);
    CHECK(health().voting == 3);
    pass(1, 0, {});
    CHECK(health().voting == 3);
}

TEST_CASE_METHOD(WatchedNode, "an audit node that fetches old blocks misses no votes",
                 "[node][health]") {
    vitals.validators = {"b"};
    vitals.has_listed_key = false;
    pass(5, 1'000, {});
    CHECK(health().is_ready());
}

TEST_CASE_METHOD(WatchedNode, "restarts with crossed dials are not a second process",
                 "[node][health]") {
    for (int restart = 0; restart < 5; ++restart) {
        watch.on_connected("b", /*displaces=*/false, now);
        watch.on_connected("b", /*displaces=*/true, now);
        watch.on_connected("c", /*displaces=*/true, now);
    }
    CHECK_FALSE(health().nodes.at(1).duplicated);
    CHECK(health().nodes.at(2).duplicated);
    pass(31, 0, {});
    CHECK_FALSE(health().nodes.at(2).duplicated);
}

}  // namespace
}  // namespace sanquan::node
