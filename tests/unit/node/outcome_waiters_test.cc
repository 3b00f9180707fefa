// Goal: so many may wait for one transaction, and no more. Method: tickets by hand.
#include "node/service/outcome_waiters.h"

#include "tests/support/catch.h"

namespace sanquan::node {
namespace {

TEST_CASE("the seventeenth who waits for a transaction is told that the outcome is unknown",
          "[node][waiters]") {
    OutcomeWaiters waiters;
    std::vector<Code> refused;
    const TransactionId id;
    for (int i = 0; i < 18; ++i) {
        const auto ticket =
            waiters.add(WaitFor::kFinal, OutcomeWaiters::Clock::time_point::max(),
                        [&](const Result<TransactionOutcome>& outcome) {
                            refused.push_back(outcome ? Code::kOk : outcome.error().code);
                        });
        waiters.watch(ticket, id);
    }
    CHECK(refused == std::vector<Code>{Code::kTimeout, Code::kTimeout});
    CHECK(waiters.size() == 16);
    waiters.stop();
    CHECK(refused.size() == 18);
}

TEST_CASE("who waits beyond its deadline is told that the outcome is open", "[node][waiters]") {
    OutcomeWaiters waiters;
    const auto now = OutcomeWaiters::Clock::now();
    std::vector<Code> told;
    const auto wait_until = [&](OutcomeWaiters::Clock::time_point deadline) {
        const auto ticket =
            waiters.add(WaitFor::kFinal, deadline, [&](const Result<TransactionOutcome>& outcome) {
                told.push_back(outcome ? Code::kOk : outcome.error().code);
            });
        waiters.watch(ticket, {});
    };
    wait_until(now + std::chrono::seconds(1));
    CHECK(waiters.is_earlier(now + std::chrono::seconds(1)));  // nobody would call expire() in time
    wait_until(now + std::chrono::seconds(2));
    CHECK(waiters.expire(now) == now + std::chrono::seconds(1));
    CHECK_FALSE(waiters.is_earlier(now + std::chrono::seconds(2)));
    CHECK(waiters.is_earlier(now));
    CHECK(told.empty());
    CHECK(waiters.expire(now + std::chrono::seconds(1)) == now + std::chrono::seconds(2));
    CHECK(told == std::vector<Code>{Code::kTimeout});
    CHECK(waiters.size() == 1);
    waiters.stop();
    CHECK(told == std::vector<Code>{Code::kTimeout, Code::kStopping});
}

TEST_CASE("what this node drops from its pool may still be in another's", "[node][waiters]") {
    OutcomeWaiters waiters;
    Error told;
    const auto ticket =
        waiters.add(WaitFor::kFinal, OutcomeWaiters::Clock::time_point::max(),
                    [&](const Result<TransactionOutcome>& outcome) { told = outcome.error(); });
    waiters.watch(ticket, {});
    waiters.on_evicted({{TransactionId(), Error{Code::kUnknownKey, "it was revoked"}}});
    CHECK(told.code == Code::kTimeout);
    CHECK(told.context.find("UNKNOWN_KEY") != std::string::npos);
}

TEST_CASE("who waits for a seal in vain is told what is final", "[node][waiters]") {
    OutcomeWaiters waiters;
    std::vector<std::uint64_t> heights;
    const auto now = OutcomeWaiters::Clock::now();
    const auto ticket =
        waiters.add(WaitFor::kSealed, now, [&](const Result<TransactionOutcome>& outcome) {
            heights.push_back(outcome ? outcome->height.value : 0);
        });
    waiters.watch(ticket, {});
    TransactionOutcome final;
    final.height = Height{7};
    waiters.on_known_final(ticket, final);
    CHECK(heights.empty());
    waiters.expire(now);
    CHECK(heights == std::vector<std::uint64_t>{7});
}

}  // namespace
}  // namespace sanquan::node
