// Goal: the node judges a block's time as SPEC 12 says, exactly at each bound.
// Method: a real executor builds a block by one clock and checks it by another.
#include <cstdint>

#include "tests/support/catch.h"
#include "tests/unit/node/executor_bench.h"

namespace sanquan::testing {
namespace {

using consensus::TimeVerdict;

// Both clocks are in milliseconds after the parent's time.
TimeVerdict verdict_on(std::int64_t leader_ms, std::int64_t voter_ms) {
    ExecutorBench bench;
    const BlockHeader& parent = bench.tip->header;
    bench.now = {parent.time.value + static_cast<std::uint64_t>(leader_ms)};
    const auto block = bench.build(bench.tip->digest, parent.height.next(), parent.view.next());
    bench.now = {parent.time.value + static_cast<std::uint64_t>(voter_ms)};
    return bench.judge(proposal_of(block->header, block->digest), block);
}

bool gets_vote(std::int64_t leader_ms, std::int64_t voter_ms) {
    return verdict_on(leader_ms, voter_ms) == TimeVerdict::kTimely;
}

TEST_CASE("a parent from the future is followed by the smallest step alone", "[node][block_time]") {
    constexpr std::int64_t kCorrected = -3'600'000;
    CHECK(gets_vote(kCorrected, kCorrected));
    CHECK(gets_vote(1, kCorrected));
    CHECK_FALSE(gets_vote(2, kCorrected));
}

TEST_CASE("the drift counts again once the clock nears block time", "[node][block_time]") {
    constexpr std::int64_t kDrift = ExecutorBench::kDriftMs;
    for (const std::int64_t voter_ms : {-100, 0, 10'000}) {
        CHECK(gets_vote(voter_ms + kDrift, voter_ms));
        CHECK_FALSE(gets_vote(voter_ms + kDrift + 1, voter_ms));
    }
}

TEST_CASE("an outage does not let a leader date its block back", "[node][block_time]") {
    constexpr std::int64_t kOutage = 3'600'000;
    CHECK(verdict_on(kOutage - 4'000, kOutage) == TimeVerdict::kTimely);
    CHECK(verdict_on(kOutage - 4'001, kOutage) == TimeVerdict::kDoubtful);
    CHECK(verdict_on(2, kOutage) == TimeVerdict::kDoubtful);
}

TEST_CASE("only an empty block can be an anchor", "[node][block_time]") {
    const TimeMs parent{1'000};
    const TimeMs clock{3'600'000};
    const TimeMs time = consensus::time_to_propose(parent, clock, /*anchor=*/true);
    CHECK(consensus::judge_time({parent, time, /*empty=*/true}, clock, {}) == TimeVerdict::kTimely);
    CHECK(consensus::judge_time({parent, time, /*empty=*/false}, clock, {}) ==
          TimeVerdict::kDoubtful);
}

TEST_CASE("other clocks can vouch for ten seconds ahead", "[node][block_time]") {
    CHECK(verdict_on(10'000, 0) == TimeVerdict::kDoubtful);
    CHECK(verdict_on(10'001, 0) == TimeVerdict::kRefused);
}

}  // namespace
}  // namespace sanquan::testing
