// Goal: a download resumes, is bounded, and believes no seller. Method: purchases over a scripted line.
#include <chrono>
#include <vector>

#include "client/support/write_file.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/buying.h"

namespace sanquan::trade {
namespace {

TEST_CASE_METHOD(Buying, "download: it gets through a bad line") {
    SECTION("cuts") {
        seller.bytes_per_answer = 20'000;
        CHECK(buy() == "OK");
        CHECK(seller.starts == std::vector<std::uint64_t>{0, 20'000, 40'000});
    }
    SECTION("a busy seller") {
        seller.refusals.assign(3, refusing(429, Code::kRateLimited));
        CHECK(buy() == "OK");
    }
    SECTION("a rate limit") {
        options.bytes_per_second_max = 10'000;
        CHECK(buy() == "OK");
        CHECK(ledger.clock.passed == std::chrono::seconds(5));
    }
    CHECK(has_file());
}

TEST_CASE_METHOD(Buying, "download: the next run keeps the bytes so far, unless they are damaged") {
    seller.bytes_left = 20'000;
    REQUIRE(buy() == "SELLER_UNREACHABLE");
    CHECK(files() == "rain.part rain.part.json");
    seller.bytes_left = SIZE_MAX;
    seller.starts.clear();
    std::vector<std::uint64_t> expected{20'000};
    if (GENERATE(false, true)) {
        REQUIRE(replace_file(folder.path / "rain.part", Bytes(20'000, '?')));
        expected.push_back(0);
    }
    CHECK(buy() == "OK");
    CHECK(seller.starts == expected);
    CHECK(has_file());
}

TEST_CASE_METHOD(Buying, "download: a bad answer gives no file and no payment") {
    SECTION("a byte now and then") {
        seller.pause_per_byte = std::chrono::milliseconds(50);
        CHECK(buy() == "SELLER_UNREACHABLE");
    }
    SECTION("another length") {
        seller.wrong_headers["Content-Length"] = "100000";
        CHECK(buy() == "SELLER_ANSWER_INVALID");
    }
    SECTION("more than announced") {
        seller.wrong_headers = {{"Content-Length", "9"}, {"X-Sanquan-Size", "9"}};
        CHECK(buy() == "SELLER_ANSWER_INVALID");
    }
    SECTION("the first bytes as the salt") {
        seller.wrong_headers["X-Sanquan-Salt"] = to_hex(data.substr(0, 16));
        seller.bytes.erase(0, 16);
        CHECK(buy() == "SELLER_ANSWER_INVALID");
    }
    SECTION("too large") {
        options.size_max = data.size() - 1;
        CHECK(buy() == "DOWNLOAD_TOO_LARGE");
    }
    SECTION("a refusal") {
        seller.refusals = {refusing(404, Code::kFileNotServed)};
        CHECK(buy() == "FILE_NOT_SERVED");
    }
    CHECK(stored("rain").empty());
    CHECK(ledger.done == "place_order");
}

}  // namespace

}  // namespace sanquan::trade
