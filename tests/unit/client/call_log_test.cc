// Goal: the seller's log of calls keeps answers and counts together, whatever a crash cuts off, and says what it has
// dropped. Method: tiny files, chosen times, and cuts at the edges of records.
#include "client/seller/calls/call_log.h"

#include "client/lib/call_protocol.h"
#include "ledger/crypto/digest.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::seller {
namespace {

constexpr TimeMs kLogBegan{1'800'000'000'000};

ChargedCall numbered_call(std::uint64_t number, const std::string& meter = "MT-1") {
    const std::string text = std::to_string(number);
    return {hash(HashAlgorithm::kSha256, {text}), Digest(), meter, {200, "text/plain", text}};
}

bool has_answer(const CallLog& log, std::uint64_t number) {
    const auto found = log.find(numbered_call(number).id).value();
    return found && found->answer.body == std::to_string(number);
}

TEST_CASE("A torn log of calls charges exactly the answers that it still has", "[serve]") {
    const TemporaryFolder folder;
    auto whole = CallLog::open(folder.path / "whole").value();
    REQUIRE(whole.append(numbered_call(1), {1, 5, "signed"}, kLogBegan));
    const auto first_end = std::filesystem::file_size(folder.path / "whole/1");
    REQUIRE(whole.append(numbered_call(2), {2, 9, "signed again"}, kLogBegan));
    const auto end = std::filesystem::file_size(folder.path / "whole/1");
    for (const auto cut :
         {std::uintmax_t{0}, first_end - 1, first_end, first_end + 3, end - 1, end}) {
        const auto torn = folder.path / std::to_string(cut);
        std::filesystem::copy(folder.path / "whole", torn);
        std::filesystem::resize_file(torn / "1", cut);
        auto log = CallLog::open(torn).value();
        const std::uint64_t kept = (cut >= first_end ? 1U : 0U) + (cut == end ? 1U : 0U);
        CHECK(log.count("MT-1").answered == kept);
        CHECK(has_answer(log, 1) == (kept >= 1));
        CHECK(has_answer(log, 2) == (kept == 2));
        REQUIRE(log.append(numbered_call(3), {kept + 1, 9, "signed again"}, kLogBegan));
        CHECK(has_answer(CallLog::open(torn).value(), 3));
    }
}

TEST_CASE("A log of calls drops old answers, but no count of an open meter", "[serve]") {
    const TemporaryFolder folder;
    auto written = CallLog::open(folder.path, 2).value();
    REQUIRE(written.append(numbered_call(1, "MT-quiet"), {1, 5, "quiet"}, kLogBegan));
    REQUIRE(written.append(numbered_call(2, "MT-closed"), {1, 1, "closed"}, kLogBegan));
    REQUIRE(written.forget("MT-closed", kLogBegan));
    CHECK_FALSE(written.may_have_dropped(60'000, kLogBegan));
    TimeMs now = kLogBegan;
    for (std::uint64_t number = 3; number <= 12; ++number) {
        now.value += 10'000;
        REQUIRE(written.append(numbered_call(number), {number - 2, 20, "busy"}, now));
    }
    const auto log = CallLog::open(folder.path, 2).value();
    CHECK(log.count("MT-quiet").signature == "quiet");
    CHECK(log.count("MT-closed").total == 0);
    CHECK(log.count("MT-1").answered == 10);
    for (std::uint64_t number = 3; number <= 12; ++number) {
        CHECK(has_answer(log, number) == (number >= 5));
        CHECK(log.may_have_dropped((12 - number) * 10'000, now) == (number <= 5));
    }
}

TEST_CASE("A call's target and header have one form", "[serve]") {
    const std::string header = client::call_authorization("\x01", 15, "\x02");
    const auto call = client::parse_call("/v1/calls/MT-1/rain?to=a/b?c", header).value();
    CHECK(std::tuple(call.meter, call.route, call.query, call.pass_hex, call.total) ==
          std::tuple("MT-1", "rain", "?to=a/b?c", "01", 15U));
    for (const char* target : {"/v1/calls/MT-1", "/v1/calls//rain", "/v1/calls/MT-1/?a",
                               "/v1/calls/MT-1/rain?a b", "/v1/calls/MT-1/rain?\r\n", "/x"}) {
        CHECK(client::parse_call(target, header).error().code == Code::kBadRequest);
    }
    CHECK(client::parse_call("/v1/calls/MT-1/rain", header + ", more=1").error().code ==
          Code::kAuthenticationFailed);
}

}  // namespace
}  // namespace sanquan::seller
