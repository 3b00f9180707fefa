// Goal: the public server judges addresses rightly, shares its means fairly, and streams bodies without losing their bounds.
// Method: addresses go only to pure functions. The server and its clients are this test's own, on loopback.
#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <catch2/catch.hpp>
#include <future>
#include <list>
#include <string>
#include <thread>
#include <vector>

#include "client/support/http/connection_slots.h"
#include "client/support/http/curl.h"
#include "client/support/http/fair_shares.h"
#include "client/support/http/public_server.h"

namespace sanquan {
namespace {

IpAddress ip(const char* text) { return parse_ip_address(text).value(); }

void repeat_bodies(LocalConnection& connection) {
    while (const auto request = connection.read()) {
        std::string body(connection.body_left(), '\0');
        if (request->target == "/refused") {
            connection.refuse(429, {Code::kRateLimited, "unread"});
        } else if (connection.read_body(body)) {
            connection.answer(200, {}, request->target + '=' + body);
        }
    }
}

struct OpenServer {
    std::promise<std::uint16_t> listening;
    std::atomic<int> connections = 0;
    std::jthread thread{[this](const std::stop_token& stop) {
        return serve_public({.listen = {"127.0.0.1", 0}, .connections_max = 4},
                            {[&](std::uint16_t chosen) {
                                 listening.set_value(chosen);
                                 return Status();
                             },
                             [&](LocalConnection& one) {
                                 ++connections;
                                 repeat_bodies(one);
                             },
                             [&] { return stop.stop_requested(); }});
    }};
    std::uint16_t port = listening.get_future().get();
};

struct RawVisitor {
    RawVisitor(const OpenServer& server, const std::string& text) {
        const sockaddr_in place{AF_INET, htons(server.port), {htonl(INADDR_LOOPBACK)}, {}};
        REQUIRE(::connect(socket, reinterpret_cast<const sockaddr*>(&place), sizeof place) == 0);
        REQUIRE(::send(socket, text.data(), text.size(), MSG_NOSIGNAL) == std::ssize(text));
    }
    ~RawVisitor() { ::close(socket); }

    [[nodiscard]] std::string hear_all() const {
        ::shutdown(socket, SHUT_WR);
        std::string text(4'096, '\0');
        text.resize(static_cast<std::size_t>(
            std::max(0L, ::recv(socket, text.data(), text.size(), MSG_WAITALL))));
        return text;
    }

    int socket = ::socket(AF_INET, SOCK_STREAM, 0);
};

std::string raw_post(const std::string& target, const std::string& body) {
    return "POST " + target + " HTTP/1.1\r\nContent-Length: " + std::to_string(body.size()) +
           "\r\n\r\n" + body;
}

TEST_CASE("only global unicast addresses are public, however they are written") {
    for (const char* inner : {"0.0.0.0",      "10.9.8.7",
                              "100.64.0.0",   "100.127.255.255",
                              "127.8.0.1",    "169.254.3.4",
                              "172.16.0.0",   "172.31.255.255",
                              "192.168.1.1",  "198.19.0.1",
                              "224.0.0.1",    "255.255.255.255",
                              "::",           "::1",
                              "::10.0.0.1",   "::ffff:127.0.0.1",
                              "::ffff:a00:1", "64:ff9b::10.0.0.1",
                              "64:ff9b:1::1", "2002:a00:1::",
                              "2001::1",      "fd00::1",
                              "fe80::1",      "ff02::1"}) {
        CAPTURE(inner);
        CHECK_FALSE(is_public_address(ip(inner)));
    }
    for (const char* outer :
         {"11.0.0.0", "100.128.0.0", "172.15.255.255", "172.32.0.0", "223.255.255.255",
          "::ffff:11.0.0.1", "64:ff9b::11.0.0.1", "2400::1", "2001:250::1"}) {
        CAPTURE(outer);
        CHECK(is_public_address(ip(outer)));
    }
}

TEST_CASE("an operator lists addresses, ranges and single ports") {
    const std::vector listed{parse_address_range("10.1.0.0/17").value(),
                             parse_address_range("[fd00::7]:8443").value(),
                             parse_address_range("fd00::9").value()};
    CHECK(is_in_ranges(listed, ip("10.1.127.255"), 22));
    CHECK_FALSE(is_in_ranges(listed, ip("10.1.128.0"), 22));
    CHECK(is_in_ranges(listed, ip("fd00::7"), 8443));
    CHECK_FALSE(is_in_ranges(listed, ip("fd00::7"), 22));
    CHECK(is_in_ranges(listed, ip("fd00::9"), 22));
    for (const char* wrong :
         {"", "localhost", "localhost:80", "10.0.0.0/33", "10.0.0.0/", "::/129"}) {
        CHECK_FALSE(parse_address_range(wrong));
    }
}

TEST_CASE("only a listed web server can name the visitor") {
    const std::vector servers{parse_address_range("10.0.0.0/24").value()};
    CHECK(visitor_address("192.0.2.1", "192.0.2.2", servers) == "192.0.2.1");
    CHECK(visitor_address("::ffff:10.0.0.1", "192.0.2.9, 192.0.2.2:5000, 10.0.0.2", servers) ==
          "192.0.2.2");
    CHECK(visitor_address("10.0.0.1", "192.0.2.9, unknown", servers) == "10.0.0.1");
    CHECK(visitor_address("10.0.0.1", "", servers) == "10.0.0.1");
    CHECK(visitor_address("2001:db8:1:2:3::4", "", servers) == "2001:db8:1:2::");
}

TEST_CASE("a client's requests come back with time, and a crowd does not clear its debt") {
    RateShares shares(1, 2);
    const auto now = RateShares::Clock::now();
    CHECK((shares.take("eager", now) && shares.take("eager", now)));
    for (int other = 0; other < 40'000; ++other) {
        shares.take(std::to_string(other), now);
    }
    CHECK_FALSE(shares.take("eager", now));
    CHECK(shares.take("eager", now + std::chrono::seconds(1)));
    CHECK_FALSE(shares.take("eager", now + std::chrono::seconds(1)));
}

TEST_CASE("those who hold shares leave room for a newcomer") {
    HeldShares shares(4, 8);
    auto first = shares.take("a", 4);
    CHECK_FALSE(shares.take("a"));
    const auto second = shares.take("b", 2);
    CHECK_FALSE(shares.take("b"));
    CHECK(shares.take("c", 2));
    CHECK_FALSE(shares.take("c", 3));
    first.reset();
    CHECK(shares.total() == 2);
}

TEST_CASE("the visitor with most connections makes room, but never with one that works") {
    const int socket = ::socket(AF_INET, SOCK_STREAM, 0);
    ConnectionSlots slots(3);
    const auto modest = slots.take("modest", socket).value();
    const auto working = slots.take("greedy", socket).value();
    const auto slow = slots.take("greedy", socket).value();
    slots.note(working, ConnectionSlots::Activity::kWorking);
    slots.note(slow, ConnectionSlots::Activity::kAwaitingClient);
    const auto newcomer = slots.take("new", socket).value();
    CHECK(std::array{modest->socket, working->socket, slow->socket} ==
          std::array{socket, socket, -1});
    slots.note(modest, ConnectionSlots::Activity::kWorking);
    slots.note(newcomer, ConnectionSlots::Activity::kWorking);
    CHECK_FALSE(slots.take("late", socket));
    ::close(socket);
}

TEST_CASE("a streamed body is never taken for a request") {
    OpenServer server;
    const auto said = [&](const std::string& text) { return RawVisitor(server, text).hear_all(); };
    CHECK_THAT(said(raw_post("/a", "one") + raw_post("/b", "two")),
               Catch::Contains("/a=oneHTTP") && Catch::EndsWith("/b=two"));
    CHECK_THAT(said(raw_post("/refused", raw_post("/hidden", std::string(8U << 20U, 'x')))),
               Catch::Contains("Retry-After: 1") && !Catch::Contains("/hidden"));
    CHECK(
        said("POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n").starts_with("HTTP/1.1 400"));
    CHECK(said("POST / HTTP/1.1\r\nContent-Length: 99999999\r\n\r\n").starts_with("HTTP/1.1 413"));
}

TEST_CASE("idle visitors do not keep a newcomer out") {
    OpenServer server;
    std::list<RawVisitor> idlers;
    for (int count = 0; count < 20; ++count) {
        idlers.emplace_back(server, "");
    }
    CHECK(RawVisitor(server, raw_post("/a", "in")).hear_all().ends_with("/a=in"));
}

TEST_CASE("an address is judged after its name is resolved, and before any connection") {
    OpenServer server;
    const CurlRequest request{.url = "http://localhost:" + std::to_string(server.port) + "/up",
                              .method = CurlRequest::Method::kPost,
                              .streamed_body_bytes = 3};
    std::vector<AddressRange> listed;
    std::string answer;
    CurlHooks hooks;
    hooks.may_connect = [&](const IpAddress& address, std::uint16_t port) {
        return is_in_ranges(listed, address, port);
    };
    hooks.fill_body = [](std::span<char> buffer) -> Result<std::size_t> {
        buffer[0] = 'z';
        return 1;
    };
    hooks.on_data = [&](ByteView piece) {
        answer += piece;
        return Status();
    };
    const auto barred = Curl().perform(request, hooks);
    CHECK((!barred && barred.error().code == Code::kForbidden));
    listed.push_back({.first = ip("127.0.0.1"), .port = server.port});
    CHECK(Curl().perform(request, hooks));
    CHECK(answer == "/up=zzz");
    CHECK(server.connections == 1);
}

}  // namespace
}  // namespace sanquan
