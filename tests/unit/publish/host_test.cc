// Goal: a host stores only whole files with the right fingerprint, within each seller's quota, and refuses odd names.
// Method: the upload handler works on a real folder, without a server or a ledger.
#include <fstream>
#include <string>
#include <thread>

#include "client/seller/health/stock_check.h"
#include "client/seller/host/host_request.h"
#include "client/seller/host/host_settings.h"
#include "client/seller/host/upload_handler.h"
#include "client/seller/storage/fingerprints.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"
#include "tests/unit/publish/deaf_listener.h"

namespace sanquan::seller {
namespace {

struct HostFixture {
    TemporaryFolder home;
    DeafListener listener;
    ServiceLog log{listener};
    FileLocator locator{home.path, HashAlgorithm::kSm3, log};
    HostedFiles files{home.path, HashAlgorithm::kSm3, "", locator};
    UploadHandler upload_handler{files, [](const std::string&) { return 200'000U; }};
    std::string content = hash(HashAlgorithm::kSm3, {"rainfall"}).hex();

    // As a bad sector does: the bytes change, and the host remembers this version as sound.
    void rot() {
        const auto path = files.load_files("X-A").at(0).path;
        std::ofstream(path) << "rainfa??";
        remember_fingerprint(home.path, HashAlgorithm::kSm3,
                             open_local_source(path).value()->facts(), {}, content);
        REQUIRE(files.open("X-A", "A-1", content));
    }

    // "stored", the bytes received, or the refusal.
    std::string send(const std::string& seller, std::uint64_t offset, ByteView bytes,
                     std::uint64_t size = 8) {
        for (;;) {
            const auto got =
                upload_handler.take_piece(seller, {"A-1", content, size, offset, bytes});
            if (!got) {
                return std::string(text(got.error().code));
            }
            if (got->is_stored || got->received < size) {
                return got->is_stored ? "stored" : std::to_string(got->received);
            }
        }
    }
};

TEST_CASE_METHOD(HostFixture, "a piece out of turn is ignored, and a wrong file dropped",
                 "[host]") {
    CHECK(send("X-A", 4, "fall") == "0");
    CHECK(send("X-A", 0, "rain") == "4");
    CHECK(send("X-A", 0, "rain") == "4");
    CHECK(send("X-A", 4, "falls") == "BAD_REQUEST");
    CHECK_FALSE(files.open("X-A", "A-1", content));
    CHECK(send("X-A", 4, "coat") == "WRONG_CONTENT");
    CHECK(files.load_files("X-A").empty());
    CHECK(send("X-A", 0, "rainfall") == "stored");
    CHECK(send("X-A", 0, "snowfall") == "stored");
    CHECK(files.open("X-A", "A-1", content));
    CHECK(upload_handler.take_sample("X-A", {"A-1", content, 4, 0, "rain"}).error().code ==
          Code::kWrongContent);
}

TEST_CASE_METHOD(HostFixture, "two sellers of one file do not notice each other", "[host]") {
    CHECK(send("X-A", 0, "rainfall") == "stored");
    CHECK(send("X-B", 0, "") == "0");
    CHECK_FALSE(files.open("X-B", "../../X-A/editions/A-1", content));
    CHECK(send("X-B", 0, "rainfall") == "stored");
    REQUIRE(upload_handler.remove_if("X-B", [](const HostedFile&) { return true; }));
    CHECK(files.load_sellers() == std::vector<std::string>{"X-A"});
    CHECK(files.open("X-A", "A-1", content));
}

TEST_CASE_METHOD(HostFixture, "a damaged file can be uploaded again", "[host]") {
    CHECK(send("X-A", 0, "rainfall") == "stored");
    std::ofstream(files.load_files("X-A").at(0).path) << "damaged";
    CHECK(send("X-A", 0, "") == "0");
    CHECK(send("X-A", 0, "rainfall") == "stored");
}

TEST_CASE_METHOD(HostFixture, "an upload or a delivery finds a bad sector", "[host]") {
    CHECK(send("X-A", 0, "rainfall") == "stored");
    rot();
    CHECK(send("X-A", 0, "") == "0");
    CHECK(send("X-A", 0, "rainfall") == "stored");
    CHECK(locator.reread_if_quick(files.open("X-A", "A-1", content).value(), content));
    rot();
    CHECK_FALSE(locator.reread_if_quick(files.open("X-A", "A-1", content).value(), content));
    CHECK_FALSE(files.open("X-A", "A-1", content));
}

TEST_CASE_METHOD(HostFixture, "the stock check finds what is owed, on every page", "[host]") {
    using Object = boost::json::object;
    CHECK(send("X-A", 0, "rainfall") == "stored");
    rot();
    const std::string lost(64, 'a');
    const std::vector<Object> editions{{{"content", content}, {"state", "OK"}},
                                       {{"content", lost}, {"state", "EDITION_STOPPED"}},
                                       {{"content", lost}, {"state", "OK"}, {"withdrawn_ms", "1"}},
                                       {{"content", lost}, {"state", "OK"}, {"replaced_by", 5}},
                                       {{"content", lost}, {"state", "OK"}}};
    const auto load = [&](const std::string&, std::uint64_t after) -> Result<api::EditionPage> {
        Object page{{"next_after", (after + 1) % editions.size()}};
        page["editions"].emplace_array().emplace_back(editions.at(after)).as_object()["number"] =
            after + 1;
        return api::EditionPage(api::Part::unchecked(page));
    };
    StockCheck check({.read_every = std::chrono::milliseconds(1)}, {locator, &files}, load, log);
    const auto comes_to = [&](std::uint64_t missing, std::uint64_t damaged) {
        const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
        while (std::chrono::steady_clock::now() < deadline) {
            if (const auto now = check.totals(); now.missing == missing && now.damaged == damaged) {
                return true;
            }
            std::this_thread::yield();
        }
        return false;
    };
    check.take({{OfferName{"A-1", "X-A"}, OwedAsset{lost, 5}}});
    CHECK(comes_to(1, 1));
    CHECK(check.totals().files == 2);
    CHECK(send("X-A", 0, "rainfall") == "stored");
    CHECK(comes_to(1, 0));
    check.take({});
    CHECK(comes_to(0, 0));
}

TEST_CASE_METHOD(HostFixture, "an unfinished file counts in full against the quota", "[host]") {
    CHECK(send("X-A", 0, "", UINT64_MAX) == "HOST_QUOTA_FULL");
    CHECK(send("X-A", 0, "", 200'001) == "HOST_QUOTA_FULL");
    CHECK(send("X-A", 0, "r", 150'000) == "1");
    CHECK(send("X-A", 0, "rainfall") == "HOST_QUOTA_FULL");
    CHECK(upload_handler.take_sample("X-A", {"A-1", content, 8, 0, "rainfall"}).error().code ==
          Code::kHostQuotaFull);
    CHECK(send("X-A", 1, "a", 150'000) == "2");
    CHECK(send("X-B", 0, "r", 200'000) == "1");
}

TEST_CASE_METHOD(HostFixture, "a seller may have a quota of its own", "[host]") {
    std::ofstream(home.path / "quotas.toml") << "X-A = \"2 gb\"\r\n";
    CHECK(load_quota(home.path, {7}, "X-A").value() == 2U << 30U);
    CHECK(load_quota(home.path, {7}, "X-B").value() == 7);
    for (const char* bad : {"", "GB", "-1", "1.5GB", "99999999TB"}) {
        CHECK_FALSE(parse_byte_count(bad));
    }
}

TEST_CASE_METHOD(HostFixture, "each target has one method, and only plain names", "[host]") {
    const auto parses = [](const char* method, const std::string& rest) {
        return parse_host_request({"", method, "/v1/uploads/" + rest}).has_value();
    };
    CHECK(parses("POST", "X-A/remove/A-1/" + content));
    CHECK_FALSE(parses("GET", "X-A/remove/A-1/" + content));
    CHECK_FALSE(parses("POST", "X-A/files/A-1/" + content));
    CHECK_FALSE(parses("POST", "X-A/files/A-1/" + content + "/8/-1"));
    CHECK_FALSE(parses("GET", "../files/A-1/" + content));
    CHECK_FALSE(parses("GET", "X-A/files/../" + content));
    CHECK_FALSE(parses("GET", ""));
}

}  // namespace
}  // namespace sanquan::seller
