// Goal: the server and the curl wrapper keep their limits, and no request inherits anything from the one before it.
// Method: they talk to each other on loopback. The cases of `serve`, `buy` and `call` in tests/e2e cover TLS and pins.
#include <array>
#include <catch2/catch.hpp>
#include <chrono>
#include <future>
#include <string>
#include <thread>
#include <vector>

#include "client/support/free_ports.h"
#include "client/support/http/curl.h"
#include "client/support/http/loopback.h"
#include "client/support/http/plain_server.h"
#include "ledger/base/limits.h"
#include "tests/support/free_port.h"

namespace sanquan {
namespace {

using Method = CurlRequest::Method;
constexpr std::size_t kStreamBytes = 1U << 20U;

void echo(LocalConnection& connection) {
    for (int number = 1; const auto request = connection.read(); ++number) {
        if (request->target == "/stream") {
            connection.answer(200, {}, std::nullopt);
            connection.write(std::string(kStreamBytes, 's'));
        } else if (request->target != "/silence") {
            connection.answer(request->target == "/moved" ? 302 : 200,
                              {{"Number", std::to_string(number)},
                               {"Location", "/"},
                               {"Note", request->header("note")}},
                              request->method + ' ' + request->target + ' ' + request->body);
        }
    }
}

// The server lasts as long as the process.
std::uint16_t echo_port() {
    static const std::uint16_t kPort = [] {
        std::promise<std::uint16_t> promise;
        auto port = promise.get_future();
        std::thread([listening = std::move(promise)]() mutable {
            return serve_loopback(
                0, [&](std::uint16_t chosen) { listening.set_value(chosen); }, echo, 2);
        }).detach();
        return port.get();
    }();
    return kPort;
}

std::string url(const std::string& target) {
    return "http://127.0.0.1:" + std::to_string(echo_port()) + target;
}

Code code_of(const Result<unsigned>& status) { return status ? Code::kOk : status.error().code; }

std::string body_of(Curl& curl, const CurlRequest& request) {
    std::string body;
    const auto take = [&](ByteView piece) {
        body += piece;
        return Status();
    };
    CHECK(curl.perform(request, {.on_data = take}).value() == 200);
    return body;
}

TEST_CASE("requests share a connection and nothing else", "[http]") {
    Curl curl;
    const std::string large(100'000, 'b');
    CHECK(body_of(curl, {url("/"), Method::kPost, {"Note: a", "Other: x", "NOTE: b"}, large}) ==
          "POST / " + large);
    CHECK(curl.header("Note") == "a, b");
    CHECK(body_of(curl, {url("/"), Method::kHead}).empty());
    CHECK(body_of(curl, {url("/"), Method::kPost}) == "POST / ");
    CHECK(body_of(curl, {url("/a/../b")}) == "GET /a/../b ");
    CHECK(curl.header("Number") == "4");
    CHECK_FALSE(curl.header("Note"));
    CHECK(curl.sendings() == 1);
}

TEST_CASE("a connection beyond the limit waits until another ends", "[http]") {
    std::vector<Curl> seated(2);
    for (Curl& curl : seated) {
        CHECK(body_of(curl, {url("/")}) == "GET / ");
    }
    CHECK_FALSE(Curl().perform({.url = url("/"), .timeout = std::chrono::milliseconds(250)}));
    seated.pop_back();
    CHECK(Curl().perform({url("/")}).value() == 200);
}

TEST_CASE("the plain server answers, and ends while a client is connected", "[http]") {
    const std::uint16_t port = sanquan::testing::free_port();
    Curl curl;
    const auto server = start_plain_server({"127.0.0.1", port}, [](const ServerRequest& request) {
        return ServerResponse{.text = request.target};
    });
    REQUIRE(server);
    CHECK(body_of(curl, {"http://127.0.0.1:" + std::to_string(port) + "/metrics"}) == "/metrics");
    CHECK(start_plain_server({"127.0.0.1", port}, {}).error().code == Code::kAddressInUse);
}

TEST_CASE("the server refuses malformed and oversized requests", "[http]") {
    const auto status_with = [](const std::string& header) {
        return Curl().perform({url("/"), Method::kGet, {header}}).value();
    };
    CHECK(status_with("Content-Length: many") == 400);
    CHECK(status_with("Content-Length: " + std::to_string(limits::kHttpBodyBytesMax + 1)) == 413);
    CHECK(status_with("Long: " + std::string(limits::kHttpHeaderBytesMax, 'h')) == 431);
}

TEST_CASE("curl follows no redirect, and sends nothing that a pin cannot guard", "[http]") {
    Curl curl;
    CHECK(curl.perform({url("/moved")}).value() == 302);
    CHECK(code_of(curl.perform({.url = url("/"), .pinned_key = Bytes(32, 'k')})) ==
          Code::kInternal);
    CHECK(curl.sendings() == 0);
}

TEST_CASE("only the failures of the exchange itself are reworded", "[http]") {
    Curl curl;
    const CurlHooks hooks{
        .on_head = [](unsigned) -> Status { return fail(Code::kIo, "the disk is full"); },
        .reword = [](const Error& failure) { return Error{Code::kBadAnswer, failure.context}; }};
    CHECK(code_of(curl.perform({url("/")}, hooks)) == Code::kIo);
    CHECK(code_of(curl.perform({url("/"), Method::kHead}, hooks)) == Code::kIo);
    CHECK(code_of(curl.perform({.url = url("/"), .head_bytes_max = 20})) == Code::kTooLong);
    CHECK(code_of(curl.perform({.url = url("/"), .head_bytes_max = 20}, hooks)) ==
          Code::kBadAnswer);
}

TEST_CASE("each kind of time limit ends a wait for a silent server", "[http]") {
    constexpr std::chrono::milliseconds kShort{20};
    const CurlHooks impatient{
        .on_tick = []() -> Status { return fail(Code::kTimeout, "stalled"); }};
    CHECK(code_of(Curl().perform({.url = url("/silence"), .timeout = kShort})) ==
          Code::kUnreachable);
    CHECK(code_of(Curl().perform({url("/silence")}, impatient)) == Code::kTimeout);
    CHECK(code_of(Curl().begin({url("/silence")}, kShort)) == Code::kTimeout);
}

TEST_CASE("a stream is read piece by piece, and ends with its connection", "[http]") {
    Curl curl;
    REQUIRE(curl.begin({url("/"), Method::kHead}, std::chrono::seconds(20)).value() == 200);
    REQUIRE(curl.begin({url("/stream")}, std::chrono::seconds(20)).value() == 200);
    std::array<char, 5'000> piece{};
    std::size_t total = 0;
    while (const std::size_t count = curl.read(piece).value()) {
        total += count;
    }
    CHECK(total == kStreamBytes);
}

TEST_CASE("a port is taken while a server listens on it", "[http]") {
    CHECK(is_port_taken("127.0.0.1", echo_port()));
    CHECK_FALSE(is_port_taken("127.0.0.1", 0));
    CHECK_FALSE(free_ports("localhost", 1));
}

}  // namespace
}  // namespace sanquan
