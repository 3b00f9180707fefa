// Goal: a block gets a vote up to the drift ahead of the clock, and always at 1 ms after its parent.
// Method: a real executor builds a block by one clock and checks it by another.
#include <cstdint>

#include "tests/support/catch.h"
#include "tests/unit/node/executor_bench.h"

namespace sanquan::testing {
namespace {

// Both clocks are in milliseconds after the parent's time.
bool gets_vote(std::int64_t leader_ms, std::int64_t voter_ms) {
    ExecutorBench bench;
    const BlockHeader& parent = bench.tip->header;
    bench.now = {parent.time.value + static_cast<std::uint64_t>(leader_ms)};
    const auto block = bench.build(bench.tip->digest, parent.height.next(), parent.view.next());
    bench.now = {parent.time.value + static_cast<std::uint64_t>(voter_ms)};
    return bench.check(proposal_of(block->header, block->digest), block);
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

}  // namespace
}  // namespace sanquan::testing
