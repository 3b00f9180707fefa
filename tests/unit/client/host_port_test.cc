// Goal: nothing but a host and a port gets from others' files into ours, and what is written is read back. Method: tables.
#include "client/lib/host_port.h"

#include "client/cli/processes/node_toml.h"
#include "client/lib/toml_text.h"
#include "tests/support/catch.h"

namespace sanquan::client {
namespace {

TEST_CASE("a host is a DNS name or an IP address", "[client][host]") {
    for (const char* name : {"localhost", "exchange.example.org", "node-1", "1st.example", "A.b"}) {
        INFO(name);
        CHECK(host_kind(name) == HostKind::kName);
    }
    for (const char* address : {"127.0.0.1", "0.0.0.0", "::1", "fe80::1", "2001:db8::7"}) {
        INFO(address);
        CHECK(host_kind(address) == HostKind::kAddress);
    }
    const std::string labels(64, 'a');
    for (const std::string& wrong :
         {std::string(), std::string("a b"), std::string("a\n[limits]"), std::string("a\"b"),
          std::string("-a"), std::string("a-"), std::string("a..b"), std::string("a."),
          std::string("256.1.1.1"), std::string("10.0.0"), std::string("[::1]"),
          std::string("::1%eth0"), std::string("a\0b", 3), std::string("127.0.0.1\0", 10), labels,
          std::string("a/b"), std::string("例.cn")}) {
        INFO(wrong);
        CHECK(host_kind(wrong) == HostKind::kInvalid);
    }
}

TEST_CASE("HOST:PORT is read as it is written", "[client][host]") {
    for (const char* text : {"127.0.0.1:1", "node.example:65535", "[::1]:20001"}) {
        INFO(text);
        const auto parsed = parse_host_port(text);
        REQUIRE(parsed);
        CHECK(host_port(parsed->host, std::to_string(parsed->port)) == text);
    }
    for (const char* wrong : {"", "a", ":1", "a:", "a:0", "a:65536", "a:1x", "::1:1", "[a]:1",
                              "[127.0.0.1]:1", "[]:1", "[::1]", "a:+1"}) {
        INFO(wrong);
        CHECK_FALSE(parse_host_port(wrong));
    }
}

TEST_CASE("a quoted text stays one text", "[client][toml]") {
    CHECK(toml_quoted("plain 中文") == "\"plain 中文\"");
    CHECK(toml_quoted("a\"b\\c") == R"("a\"b\\c")");
    CHECK(toml_quoted("a\n[limits]\x7f") == R"("a\u000A[limits]\u007F")");
}

TEST_CASE("a node listens where it can be reached, and nowhere else", "[client][listen]") {
    using cli::listen_address;
    CHECK(listen_address("exchange.example.org") == "0.0.0.0");
    CHECK(listen_address("10.0.0.7") == "10.0.0.7");
    CHECK(listen_address("::1") == "::1");
    CHECK(listen_address("127.0.0.1") == "127.0.0.1");
    CHECK(listen_address("localhost") == "127.0.0.1");
}

}  // namespace
}  // namespace sanquan::client
