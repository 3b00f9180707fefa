// Goal: the environment chooses the right ways to a server, and a failure says what became of the proxy.
// Method: the choice alone, without connections. tests/e2e/web_proxy_cases.py has real tunnels.
#include "client/lib/web_proxy.h"

#include <catch2/catch.hpp>
#include <cstdlib>
#include <map>

namespace sanquan::client {
namespace {

using ProxyVariables = std::map<std::string, std::string>;

Result<ServerWays> ways_under(const ProxyVariables& variables,
                              const std::string& host = "a.example",
                              ServerWays::Proxies proxies = ServerWays::Proxies::kAny) {
    const auto clear = [] {
        for (const char* name : {"SANQUAN_PROXY", "https_proxy", "HTTPS_PROXY", "all_proxy",
                                 "ALL_PROXY", "http_proxy", "HTTP_PROXY", "no_proxy", "NO_PROXY"}) {
            ::unsetenv(name);
        }
    };
    clear();
    for (const auto& [name, value] : variables) {
        ::setenv(name.c_str(), value.c_str(), 1);
    }
    auto ways = ServerWays::to({host, 443}, proxies);
    clear();
    return ways;
}

TEST_CASE("a proxy's address is read as people write it", "[web_proxy]") {
    CHECK(parse_web_proxy("web_gate").value().address.port == 80);
    CHECK(parse_web_proxy("HTTP://[::1]:3128/\r").value().address.host == "::1");
    for (const char* url : {"http://li:p%40%25@gate:8", "li:p@%@gate"}) {
        CHECK(parse_web_proxy(url).value().authorization == "Basic bGk6cEAl");
    }
    for (const char* url : {"socks5://gate:1", "https://gate", "http://", "http://gate/a.pac",
                            "gate:99999", "li:word"}) {
        CAPTURE(url);
        CHECK_FALSE(parse_web_proxy(url));
    }
}

TEST_CASE("exceptions name domains, addresses, ranges and ports", "[web_proxy]") {
    for (const char* list :
         {"*", "x, LAKE.example", ".example", "x *.lake.example", "a.lake.example:443"}) {
        CHECK(is_proxy_exception(list, {"a.lake.example", 443}));
    }
    CHECK_FALSE(is_proxy_exception("ake.example,,.,lake.example:80", {"a.lake.example", 443}));
    CHECK(is_proxy_exception("192.0.2.128/25", {"192.0.2.200", 1}));
    CHECK_FALSE(is_proxy_exception("192.0.2.0/25,2.200,192.0.2.200/33,::/0", {"192.0.2.200", 1}));
    for (const char* list : {"::1", "[::1]", "[::1]:7", "::/64"}) {
        CHECK(is_proxy_exception(list, {"::1", 7}));
    }
}

TEST_CASE("https_proxy is the second way, until it has proved to be the one that works",
          "[web_proxy]") {
    for (const bool begins_with_proxy : {false, true, false}) {
        auto ways = ways_under({{"https_proxy", "gate"}}, "moving.example").value();
        CHECK((ways.proxy() != nullptr) == begins_with_proxy);
        CHECK(ways.turn_after({Code::kUnreachable, "refused"}, 0));
        ways.note_success();
    }
    CHECK_FALSE(ways_under({{"https_proxy", "gate"}}, "a.example", ServerWays::Proxies::kOnlyOurOwn)
                    ->has_choice());
}

TEST_CASE("SANQUAN_PROXY is the only way", "[web_proxy]") {
    auto ways = ways_under({{"SANQUAN_PROXY", "ours"}, {"https_proxy", "theirs"}}).value();
    CHECK(ways.proxy()->address.host == "ours");
    CHECK_FALSE(ways.turn_after({Code::kWrongServer, "another key"}, 200));
    CHECK(ways.failure().code == Code::kWrongServer);
    CHECK_FALSE(ways_under({{"SANQUAN_PROXY", "socks5://ours"}}));
}

TEST_CASE("a refused password is not sent again at once", "[web_proxy]") {
    ways_under({{"SANQUAN_PROXY", "li:stale@gate"}})->turn_after({Code::kUnreachable, ""}, 401);
    CHECK_FALSE(ways_under({{"SANQUAN_PROXY", "li:stale@gate"}}));
    CHECK(ways_under({{"SANQUAN_PROXY", "li:fresh@gate"}}));
    auto ways = ways_under({{"https_proxy", "li:stale@gate"}}).value();
    CHECK_FALSE(ways.turn_after({Code::kUnreachable, "silent"}, 0));
    CHECK_THAT(ways.failure().context, Catch::Contains("refused the user and password (HTTP 401)"));
}

TEST_CASE("a failure says why a proxy was not used", "[web_proxy]") {
    const std::map<std::string, ProxyVariables> reasons{
        {"NO_PROXY covers", {{"SANQUAN_PROXY", "li:hush@gate"}, {"NO_PROXY", "example"}}},
        {"SANQUAN_PROXY is none", {{"SANQUAN_PROXY", "none"}, {"HTTPS_PROXY", "gate"}}},
        {"it is not of the form", {{"all_proxy", "socks5://li:hush@gate"}}},
        {"that variable does not apply", {{"http_proxy", "gate"}}}};
    for (const auto& [reason, variables] : reasons) {
        auto ways = ways_under(variables).value();
        CHECK(ways.proxy() == nullptr);
        CHECK_FALSE(ways.turn_after({Code::kUnreachable, "refused"}, 0));
        CHECK_THAT(ways.failure().context,
                   Catch::Contains("was not used, because " + reason) && !Catch::Contains("hush"));
    }
}

}  // namespace
}  // namespace sanquan::client
