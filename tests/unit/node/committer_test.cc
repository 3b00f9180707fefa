// Goal: nobody hears of a commit before it is stored, and a failure reaches the executor.
// Method: the store waits at a latch that the test opens.
#include "node/executor/committer.h"

#include <atomic>
#include <future>

#include "tests/support/catch.h"

namespace sanquan::node {

TEST_CASE("a commit is told only once it is stored, and its caller goes on meanwhile",
          "[node][committer]") {
    const bool is_disk_full = GENERATE(false, true);
    std::promise<void> latch;
    std::promise<bool> told;
    std::atomic<bool> is_stored = false;
    Committer committer;
    committer.start();
    committer.begin(
        {std::make_shared<const ExecutedBlock>()},
        [&]() -> Status {
            latch.get_future().wait();
            is_stored = !is_disk_full;
            return is_disk_full ? Status(fail(Code::kIo, "full")) : Status();
        },
        [&](const Status& status) { told.set_value(status.has_value() && is_stored); });
    auto answer = told.get_future();
    CHECK(answer.wait_for(std::chrono::milliseconds(20)) == std::future_status::timeout);
    CHECK(committer.blocks().size() == 1);
    latch.set_value();
    CHECK(committer.finish().has_value() == !is_disk_full);
    CHECK(committer.blocks().empty());
    CHECK(answer.get() == !is_disk_full);
    committer.stop();
}

}  // namespace sanquan::node
