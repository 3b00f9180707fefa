// Goal: commands wait for a busy node, and never repeat a transaction whose outcome is open.
// Method: failures and moments are handed to Patience, so that nothing sleeps.
#include "client/support/patience.h"

#include <chrono>

#include "tests/support/catch.h"

namespace sanquan::cli {
namespace {

TEST_CASE("a poll's pause grows with the wait, and ends with the patience", "[cli]") {
    using std::chrono::seconds;
    const Poll growing(seconds(1'000), seconds(1), seconds(15));
    CHECK(growing.pause_after(seconds(0)) == seconds(1));
    CHECK(growing.pause_after(seconds(50)) == seconds(5));
    CHECK(growing.pause_after(seconds(500)) == seconds(15));
    CHECK(growing.pause_after(seconds(998)) == seconds(2));
    CHECK(Poll().pause_after(seconds(500)) == kRetryPause);
    CHECK(Poll(Poll::kForever, seconds(0)).again());
    CHECK_FALSE(Poll(seconds(0)).again());
}

TEST_CASE("a busy node gets a minute of pauses, however slowly it answers", "[cli]") {
    for (const Code code : {Code::kRateLimited, Code::kPoolFull}) {
        Patience patience;
        Patience::Clock::time_point now;
        int retries = 0;
        while (retries <= kBusyRetriesMax && patience.allows_retry({code, "busy"}, now)) {
            now += std::chrono::seconds(10);
            ++retries;
        }
        CHECK(retries * kRetryPause == std::chrono::minutes(1));
    }
}

TEST_CASE("a request that may have taken effect is not repeated", "[cli]") {
    for (const Code code : {Code::kTimeout, Code::kUnreachable, Code::kBadAnswer}) {
        CHECK_FALSE(Patience().allows_retry({code, ""}, {}));
    }
}

TEST_CASE("a reader waits for as long as the node makes progress", "[cli]") {
    const Session session;
    Progress progress(session, "waiting");
    Patience patience(progress, std::chrono::seconds(60));
    const auto allows = [&](Code code, const char* sentence, int second) {
        return patience.allows_retry({code, sentence},
                                     Patience::Clock::time_point(std::chrono::seconds(second)));
    };
    CHECK(allows(Code::kTimeout, "at 1", 1'000));
    CHECK(allows(Code::kTimeout, "at 1", 1'060));
    CHECK(allows(Code::kTimeout, "at 2", 1'100));
    CHECK(allows(Code::kRateLimited, "at 2", 1'130));
    CHECK(allows(Code::kTimeout, "at 2", 1'160));
    CHECK_FALSE(allows(Code::kTimeout, "at 1", 1'161));
    CHECK_FALSE(allows(Code::kForbidden, "no", 1'162));
}

}  // namespace
}  // namespace sanquan::cli
