// Goal: the access log accounts for every signed read and refusal, and stays small.
// Method: entries with invented times go into a real folder.
#include "node/gateway/http/access_log.h"

#include <filesystem>
#include <fstream>
#include <string>

#include "tests/support/catch.h"
#include "tests/support/test_network.h"

namespace sanquan::node {
namespace {

constexpr std::uint64_t kLogMinuteMs = 60'000;
constexpr std::uint64_t kLogDayMs = 86'400'000;

AccessEntry auditor_read() {
    return {"192.0.2.1", "ab", "X-AUDITOR", "GET /v1/deals", "/v1/deals?party=X-SUSPECT", 200};
}

struct LoggedCount {
    std::uint64_t lines = 0;
    std::uint64_t requests = 0;
};

LoggedCount count_logged(const std::filesystem::path& folder, const std::string& part) {
    const std::string mark = " count=";
    LoggedCount found;
    std::ifstream file(folder / "access-1970-01-01.log");
    for (std::string line; std::getline(file, line);) {
        if (line.find(part) != std::string::npos) {
            const auto at = line.find(mark);
            ++found.lines;
            found.requests +=
                at == std::string::npos ? 1 : std::stoull(line.substr(at + mark.size()));
        }
    }
    return found;
}

}  // namespace

TEST_CASE("the access log counts equal reads, and names targets only if asked") {
    for (const bool targets : {false, true}) {
        const testing::TemporaryDirectory folder;
        AccessLog access({.dir = folder.path(), .targets = targets});
        access.add({.address = "192.0.2.2", .status = 200}, {1});
        for (int i = 0; i < 100; ++i) {
            access.add(auditor_read(), {1});
        }
        access.tick({kLogMinuteMs});
        CHECK(count_logged(folder.path(), "").lines == AccessLog::kEqualLinesPerMinute + 1);
        CHECK(count_logged(folder.path(), "X-AUDITOR key=ab").requests == 100);
        CHECK(count_logged(folder.path(), "X-SUSPECT").requests == (targets ? 100U : 0U));
    }
}

TEST_CASE("a flood of refusals is counted, and hides no member") {
    constexpr std::uint64_t kFlood = 20'000;
    for (const std::uint64_t addresses : {std::uint64_t{1}, kFlood}) {
        const testing::TemporaryDirectory folder;
        {
            AccessLog access({.dir = folder.path()});
            for (std::uint64_t i = 0; i < kFlood; ++i) {
                access.add({.address = std::to_string(i % addresses),
                            .key = std::to_string(i),
                            .status = 401},
                           {i});
            }
            access.add(auditor_read(), {kFlood});
            access.add({.organisation = "X-AUDITOR", .status = 403}, {kFlood});
        }
        CHECK(
            count_logged(folder.path(), "status=401").lines ==
            (addresses == 1 ? AccessLog::kRefusalsPerCallerAndHour : AccessLog::kRefusalsPerHour));
        CHECK(count_logged(folder.path(), "").requests == kFlood + 2);
        CHECK(count_logged(folder.path(), "X-AUDITOR").lines == 2);
    }
}

TEST_CASE("the access log keeps six months, even if the clock jumps") {
    const testing::TemporaryDirectory folder;
    std::ofstream(folder.path() / "a-note.txt") << "not a log";
    AccessLog access({.dir = folder.path()});
    for (std::uint64_t day = 0; day <= AccessLogConfig::kSixMonthsDays; ++day) {
        access.add(auditor_read(), {day * kLogDayMs});
    }
    CHECK(count_logged(folder.path(), "").lines == 1);
    access.add(auditor_read(), {9'000 * kLogDayMs});
    CHECK(count_logged(folder.path(), "").lines == 0);
    CHECK(std::filesystem::exists(folder.path() / "access-1970-01-02.log"));
    CHECK(std::filesystem::exists(folder.path() / "a-note.txt"));
}

TEST_CASE("the access log admits what it could not write") {
    const testing::TemporaryDirectory folder;
    const auto dir = folder.path() / "access";
    std::ofstream(dir) << "in the way";
    AccessLog access({.dir = dir});
    access.add(auditor_read(), {1});
    access.add(auditor_read(), {2});
    std::filesystem::remove(dir);
    access.add(auditor_read(), {kLogMinuteMs});
    CHECK(count_logged(dir, " lost ").requests == 2);
    CHECK(count_logged(dir, " read ").lines == 1);
}

}  // namespace sanquan::node
