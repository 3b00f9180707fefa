// Goal: a leader waits only while cores are scarce and transactions keep arriving, and never beyond its limit.
// Method: a made-up clock and pool.
#include "node/executor/gathering.h"

#include "tests/support/catch.h"

namespace sanquan::node {
namespace {

using std::chrono::milliseconds;

struct GatheringLeader {
    Gathering gathering{milliseconds(80)};
    Gathering::Clock::time_point now = Gathering::Clock::time_point() + std::chrono::hours(1);
    Gathering::Pool pool;

    // Each block computes for 4 ms.
    void execute(int blocks, std::size_t transactions, milliseconds each) {
        for (int i = 0; i < blocks; ++i, now += each) {
            gathering.note_block(transactions, now, now + each, milliseconds(4));
        }
    }

    // In milliseconds, while transactions arrive before each of the first `looks`.
    long waits(int looks) {
        const auto began = now;
        while (const auto again = gathering.wait(now, pool)) {
            REQUIRE(*again > now);
            // Other tasks wake the executor in between, and must not end the wait.
            REQUIRE(gathering.wait(now + (*again - now) / 2, pool) == again);
            now = *again;
            pool.arrivals += looks-- > 0 ? 1U : 0U;
        }
        return std::chrono::duration_cast<milliseconds>(now - began).count();
    }
};

TEST_CASE("a leader gathers only where it pays", "[node][executor]") {
    GatheringLeader leader;
    CHECK(leader.waits(100) == 0);
    leader.execute(8, 100, milliseconds(4));
    CHECK(leader.waits(100) == 0);  // cores to spare
    leader.execute(8, 1, milliseconds(20));
    CHECK(leader.waits(100) == 0);  // a light load
    leader.execute(1, 100, milliseconds(20));
    CHECK(leader.waits(100) == 80);
    CHECK(leader.waits(100) == 0);  // the next view, on the same block
    leader.execute(1, 100, milliseconds(20));
    CHECK(leader.waits(2) == 36);
    leader.execute(1, 100, milliseconds(20));
    leader.pool.bytes = 1U << 20U;
    CHECK(leader.waits(100) == 0);
    leader.pool.bytes = 0;
    leader.execute(40, 100, milliseconds(4));
    CHECK(leader.waits(100) == 0);  // the cores are free again
}

}  // namespace
}  // namespace sanquan::node
