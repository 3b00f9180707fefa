// Goal: the parts of `sanquan serve` keep their promises at the edges. Method: chosen times and sizes, and a fixed vector.
#include <fstream>
#include <sstream>

#include "client/seller/delivery/buyer_limits.h"
#include "client/seller/delivery/replay_guard.h"
#include "client/seller/delivery/use_budget.h"
#include "client/seller/storage/fingerprints.h"
#include "client/support/http/local_user.h"
#include "ledger/crypto/digest.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::seller {
namespace {

template <typename Value>
Code outcome_of(const Result<Value>& result) {
    return result ? Code::kOk : result.error().code;
}

TEST_CASE("The console takes files only from its own user's open connection", "[serve]") {
    const auto is_own = [](const std::string& state, const std::string& user, std::uint16_t port) {
        std::istringstream table(
            "   0: 0100007F:1CD4 0100007F:C000 01 00000000:00000000 00:00000000 00000000  0 0 7\n"
            "   1: 0100007F:C000 0100007F:1CD4 " +
            state + " 00000000:00000000 00:00000000 00000000 " + user + " 0 8\n");
        return support::is_held_by(table, {{0x7F000001, port}, {0x7F000001, 7380}}, 0);
    };
    CHECK(is_own("01", "0", 0xC000));
    CHECK_FALSE(is_own("01", "1000", 0xC000));
    CHECK_FALSE(is_own("06", "0", 0xC000));
    CHECK_FALSE(is_own("01", "0", 0xC001));
    std::istringstream mapped(
        "   0: 0000000000000000FFFF00000100007F:C000 0000000000000000FFFF00000100007F:1CD4 01 "
        "00000000:00000000 00:00000000 00000000  0 0 8\n");
    CHECK(support::is_held_by(mapped, {{0x7F000001, 0xC000}, {0x7F000001, 7380}}, 0));
}

TEST_CASE("the documented download request verifies, and only as it was signed", "[serve]") {
    const ChainId chain = *ChainId::from_bytes(Bytes(32, '\x11'));
    const std::string header =
        "Sanquan-Download key=0103a107bff3ce10be1d70dd18e74bc09967e4d6309ba50d5f1ddc8664125531b8, "
        "ts=1800000000000, nonce=000102030405060708090a0b0c0d0e0f, signature="
        "c4e3e2f104cde2c65d3e58ba4dad74e9ec088511786ddd04a0e4a7d9d50091b7"
        "2cb1d7b948de93b5367d497cafdcb2a4d1bf7565cc339baff1d6283e43689d07";
    const client::DownloadText text{"X-LAKE-WEATHER", "/v1/files/A-1?order=O-7", "bytes=100-"};
    CHECK(client::verify_download(chain, text, header));
    CHECK_FALSE(client::verify_download(ChainId(), text, header));
    CHECK_FALSE(client::verify_download(chain, {"X-OTHER", text.target, text.range}, header));
    CHECK_FALSE(client::verify_download(chain, {text.seller, "/v1/files/A-1", text.range}, header));
    CHECK_FALSE(client::verify_download(chain, {text.seller, text.target, ""}, header));
    for (std::size_t length = 0; length < header.size(); ++length) {
        CHECK_FALSE(client::verify_download(chain, text, header.substr(0, length)));
    }
}

TEST_CASE("a download request is read as it was made", "[serve]") {
    const auto key = SigningKey::generate(KeyAlgorithm::kSm2);
    const client::Download asked{"X-S", "雨/1?", "", "G-1", "a&b=c%", client::ByteRange{5, 9}};
    const auto request = client::make_download_request(ChainId(), asked, &key, TimeMs{7});
    const client::DownloadText text{"X-S", request.target, request.headers.at(0).second};
    const auto read = client::parse_download(text);
    REQUIRE(read);
    CHECK(std::tie(read->asset, read->grant, read->use) ==
          std::tie(asked.asset, asked.grant, asked.use));
    CHECK(read->range.value().last == 9U);
    CHECK(client::verify_download(ChainId(), text, request.headers.at(1).second)->key == key.id());
    for (const char* range : {"bytes=", "bytes=-1", "bytes=2-1", "bytes=1", "bytes=0-1,3-4"}) {
        CHECK(outcome_of(client::parse_download({"", "/v1/files/A", range})) == Code::kBadRequest);
    }
}

TEST_CASE("no request passes twice, even when the memory is full", "[serve]") {
    ReplayGuard guard(TimeMs{1'000}, 3);
    const auto admit = [&](std::uint64_t time, std::uint64_t now) {
        return outcome_of(guard.admit({KeyId(), TimeMs{time}, std::to_string(time)}, TimeMs{now}));
    };
    CHECK(admit(999, 2'000) == Code::kRequestStale);
    CHECK(admit(2'001, 2'000) == Code::kRequestStale);
    CHECK(admit(1'000, 2'000) == Code::kOk);
    CHECK(admit(1'000, 2'000) == Code::kRequestReplayed);
    for (std::uint64_t time = 1'001; time < 1'010; ++time) {
        CHECK(admit(time, 2'000) == Code::kOk);
    }
    for (std::uint64_t time = 1'000; time < 1'010; ++time) {
        CHECK(admit(time, 2'000) != Code::kOk);
    }
    CHECK(admit(2'000, 62'001) == Code::kRequestStale);
}

TEST_CASE("strangers at a buyer's address do not use up its requests", "[serve]") {
    BuyerLimits limits(1);
    const KeyId key;
    const SteadyTime now = std::chrono::steady_clock::now();
    limits.recognise(key, "X-BUYER");
    int taken = 0;
    while (limits.take_request("10.0.0.1", nullptr, now)) {
        ++taken;
    }
    CHECK(taken == 1'000);
    CHECK(limits.take_request("10.0.0.1", &key, now));
    CHECK(limits.take_request("10.0.0.1", nullptr, now + std::chrono::seconds(1)));
    {
        const auto first = limits.take_download("X-BUYER");
        CHECK(outcome_of(limits.take_download("X-BUYER")) == Code::kRateLimited);
    }
    CHECK(limits.take_download("X-BUYER"));
}

TEST_CASE("a use covers one byte less than two files, and unsent bytes are given back", "[serve]") {
    const TemporaryFolder folder;
    const auto send = [&](std::uint64_t length, std::uint64_t sent) -> Status {
        SANQUAN_TRY_ASSIGN(const auto budget,
                           UseBudget::open(folder.path, {"G", "u", 100}, length));
        SANQUAN_TRY(budget->draw());
        budget->spend(sent);
        return {};
    };
    CHECK(send(100, 0));
    CHECK(send(100, 100));
    CHECK(outcome_of(send(100, 100)) == Code::kUseSpent);
    CHECK(send(99, 99));
    CHECK(outcome_of(send(1, 1)) == Code::kUseSpent);
}

TEST_CASE("adding to the list of files keeps what people wrote, and adds nothing twice",
          "[serve]") {
    const TemporaryFolder folder;
    std::ofstream(folder.path / kFileListName) << "# mine\n[[files]]\nasset = 'A'\npath = 'a.csv'";
    const ServedFile odd{"B", folder.path / "\"雨\n[[files]]", "", "", Bytes(32, 's')};
    REQUIRE(add_served_files(folder.path, {odd, {"A", folder.path / "a.csv"}, odd}));
    CHECK(outcome_of(add_served_files(folder.path, {{"C", {}, "unknown", "c"}})) ==
          Code::kBadFileList);
    const auto list = load_served_files(folder.path);
    REQUIRE(list);
    CHECK(list->files.size() == 2);
    CHECK(list->contains(odd));
}

TEST_CASE("a fingerprint is remembered for one version and one salt", "[serve]") {
    const TemporaryFolder folder;
    const auto file = folder.path / "rows";
    const auto known = [&](ByteView salt, HashAlgorithm algorithm = HashAlgorithm::kSha256) {
        return load_known_fingerprint(folder.path, algorithm, (*open_local_source(file))->facts(),
                                      salt);
    };
    std::ofstream(file) << "one";
    const std::string fingerprint = hash(HashAlgorithm::kSha256, {"salt", "one"}).hex();
    CHECK(*load_fingerprint(folder.path, HashAlgorithm::kSha256, **open_local_source(file), "salt",
                            [](std::uint64_t) { return true; }) == fingerprint);
    CHECK(known("salt") == fingerprint);
    CHECK_FALSE(known(""));
    CHECK_FALSE(known("salt", HashAlgorithm::kSm3));
    const auto written = std::filesystem::last_write_time(file);
    std::ofstream(file) << "two";
    std::filesystem::last_write_time(file, written);
    CHECK_FALSE(known("salt"));
}

}  // namespace
}  // namespace sanquan::seller
