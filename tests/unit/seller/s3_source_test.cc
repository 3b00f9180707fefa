// Goal: an S3 object is read through passing faults, lasting ones are explained, and credentials are read as they are issued.
// Method: a store on loopback, where the object's name says how it misbehaves.
#include <fmt/core.h>

#include <atomic>
#include <catch2/catch.hpp>
#include <cstdlib>
#include <fstream>
#include <future>
#include <thread>

#include "client/seller/storage/s3_credentials.h"
#include "client/seller/storage/s3_faults.h"
#include "client/seller/storage/source.h"
#include "client/support/http/loopback.h"
#include "ledger/crypto/secret_file.h"

namespace sanquan::seller {
namespace {

constexpr std::string_view kStoredDigits = "0123456789";
std::atomic<int> store_gets = 0;

// It sends at most four bytes of any range, and then closes the connection.
void answer_as_store(LocalConnection& connection) {
    const ServerRequest request = connection.read().value_or(ServerRequest());
    const bool is_get = request.method == "GET";
    const int number = is_get ? ++store_gets : 0;
    const auto is = [&](const std::string& name) {
        return request.target == "/%E6%B9%96/a%20b/" + name;
    };
    const auto send = [&](int status, const std::string& header, std::size_t length,
                          std::string_view body) {
        connection.write(fmt::format(
            "HTTP/1.1 {} X\r\nConnection: close\r\nETag: {}\r\n{}Content-Length: {}\r\n\r\n{}",
            status, is("replaced") && number > 2 ? "new" : "old", header, length,
            is_get ? body : ""));
    };
    const auto refuse = [&](int status, const std::string& code) {
        const std::string document = "<Error><Code>" + code + "</Code><Key>hush</Key></Error>";
        send(status, "", document.size(), document);
    };
    if (is("temporary") &&
        (request.header("x-amz-security-token") != "new=" ||
         request.header("Authorization").find("x-amz-security-token") == std::string::npos)) {
        refuse(400, "ExpiredToken");
    } else if (!is_get) {
        send(200, "", is("empty") ? 0 : kStoredDigits.size(), "");
    } else if (is("archived") || is("empty")) {
        refuse(403, "InvalidObjectState");
    } else if (is("busy") && number % 2 == 1 && number < 4) {
        refuse(503, "SlowDown");
    } else {
        const std::string range = request.header("Range").substr(6);
        const auto wanted =
            kStoredDigits.substr(0, std::stoul(range.substr(2)) + 1).substr(std::stoul(range));
        send(206, "Content-Range: bytes " + range + "/10\r\n", wanted.size(), wanted.substr(0, 4));
    }
}

struct MisbehavingStore {
    MisbehavingStore() {
        static const std::uint16_t kPort = [] {
            std::promise<std::uint16_t> promise;
            auto port = promise.get_future();
            std::thread([listening = std::move(promise)]() mutable {
                return serve_loopback(
                    0, [&](std::uint16_t chosen) { listening.set_value(chosen); }, answer_as_store,
                    2);
            }).detach();
            return port.get();
        }();
        REQUIRE(::mkdtemp(folder.data()) != nullptr);
        store = {fmt::format("http://127.0.0.1:{}/湖/a%20b", kPort), "here", folder + "/keys"};
        REQUIRE(create_owner_only(store.credentials_file, "a:s\nsession_token=old"));
    }
    ~MisbehavingStore() { std::filesystem::remove_all(folder); }

    // The object's bytes, followed by the error that ended the reading.
    [[nodiscard]] std::string read(const std::string& object) const {
        store_gets = 0;
        std::string bytes;
        const Status status = [&]() -> Status {
            SANQUAN_TRY_ASSIGN(const auto source, open_s3_source(store, object));
            SANQUAN_TRY(source->start(0, source->facts().size));
            for (std::string piece(3, '\0'); bytes.size() < source->facts().size;) {
                SANQUAN_TRY_ASSIGN(const std::size_t count, source->read(piece));
                bytes.append(piece, 0, count);
            }
            return {};
        }();
        return status ? bytes : bytes + status.error().context;
    }

    std::string folder = std::filesystem::temp_directory_path() / "sanquan-store-XXXXXX";
    ObjectStore store;
};

TEST_CASE_METHOD(MisbehavingStore, "a busy store that cuts answers is asked for the rest", "[s3]") {
    CHECK(read("busy") == kStoredDigits);
    CHECK(store_gets == 6);
    CHECK(read("replaced") == "0123the object changed while it was being read");
}

TEST_CASE_METHOD(MisbehavingStore, "an object opens only if a byte of it can be read", "[s3]") {
    CHECK_FALSE(open_s3_source(store, "archived"));
    CHECK_THAT(read("archived"), Catch::Contains("is archived") && !Catch::Contains("hush"));
    CHECK(store_gets == 1);
    CHECK(read("empty").empty());
}

TEST_CASE_METHOD(MisbehavingStore, "a session token is signed, and may be renewed", "[s3]") {
    CHECK_THAT(read("temporary"), Catch::Contains("have expired"));
    std::ofstream(store.credentials_file) << "a:s\nsession_token=new=";
    CHECK(read("temporary") == kStoredDigits);
}

TEST_CASE("a store's code says more than its status", "[s3]") {
    for (const std::string code : {"SecondLevelDomainForbidden", "VirtualHostDomainRequired"}) {
        CHECK_THAT(explain_store_refusal(403, "<Code>" + code + "</Code>").error.context,
                   Catch::Contains("https://BUCKET.HOST"));
    }
    CHECK(explain_store_refusal(400, "<Code>RequestTimeout</Code>").may_pass);
    CHECK(explain_store_refusal(502, "<html>").may_pass);
    CHECK(explain_store_refusal(418, "<Code>a\nb</Code>").error.context ==
          "the store refuses the request (HTTP 418)");
}

TEST_CASE("credentials are read from Windows files and from the clouds' JSON", "[s3]") {
    for (
        const char* text :
        {"\uFEFFa:s:/+ \r\nrenewed in May\r\nsession_token = t=\r\n",
         R"({"Version": 1, "AccessKeyId": "a", "SecretAccessKey": "s:/+", "SessionToken": "t="})",
         R"({"Credentials": {"AccessKeyId": "a", "AccessKeySecret": "s:/+", "SecurityToken": "t="}})",
         R"({"credential": {"access": "a", "secret": "s:/+", "securitytoken": "t="}})"}) {
        const StoreCredentials credentials = parse_store_credentials(text).value();
        CHECK(std::string(credentials.keys.view()) == "a:s:/+");
        CHECK(credentials.session_token == "t=");
    }
    for (const char* text : {"", "a", "a:", "a:s\u00A0", "{",
                             R"({"access": "a", "secret": "s", "securitytoken": "t\r\nX: y"})"}) {
        CHECK_FALSE(parse_store_credentials(text));
    }
}

}  // namespace
}  // namespace sanquan::seller
