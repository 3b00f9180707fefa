// Goal: the frozen grammar of hosts takes exactly the addresses that the system takes. Method: all short texts of a few
// pieces, against inet_pton, and tables for names and ports.
#include "ledger/base/host_name.h"

#include <arpa/inet.h>

#include <array>
#include <string>
#include <vector>

#include "tests/support/catch.h"

namespace sanquan {
namespace {

bool system_reads(int family, const std::string& text) {
    std::array<unsigned char, 16> octets{};
    return ::inet_pton(family, text.c_str(), octets.data()) == 1;
}

TEST_CASE("IP addresses are those that the system reads", "[base][host]") {
    std::vector<std::string> texts{""};
    for (std::size_t first = 0, length = 0; length < 5; ++length) {
        for (const std::size_t end = texts.size(); first < end; ++first) {
            for (const char* piece :
                 {":", ".", "0", "fF0", "256", "1.2", "255.0.", "1:2:3:", "-"}) {
                texts.push_back(std::string(texts[first]).append(piece));
            }
        }
    }
    std::vector<std::string> different;
    for (const std::string& text : texts) {
        const bool is_v4 = system_reads(AF_INET, text);
        const bool is_v6 = system_reads(AF_INET6, text);
        if (is_ipv4(text) != is_v4 || is_ip_address(text) != (is_v4 || is_v6) ||
            is_hex_ipv6(text) != (is_v6 && text.find('.') == std::string::npos)) {
            different.push_back(text);
        }
    }
    CHECK(different == std::vector<std::string>());
}

TEST_CASE("a name has at most 253 bytes, in labels of at most 63", "[base][host]") {
    const std::string label = std::string(63, 'a').append(".");
    const std::string longest = std::string(label).append(label).append(label).append(61, 'a');
    CHECK(is_dns_name(longest));
    CHECK_FALSE(is_dns_name(std::string(longest).append("a")));
    CHECK_FALSE(is_dns_name(std::string(64, 'a')));
    CHECK_FALSE(is_dns_name("node.1"));
    CHECK_FALSE(is_dns_name("my_node"));
}

TEST_CASE("HOST:PORT is split at its last colon", "[base][host]") {
    const HostAndPort parts = split_host_port("[::1]:07001").value();
    CHECK(parts.host == "::1");
    CHECK(parts.is_bracketed);
    CHECK(parts.port == 7001);
    for (const char* wrong : {"a", "a:", "a:0", "a:65536", "a:+1", "::1:1", "[::1:1"}) {
        INFO(wrong);
        CHECK_FALSE(split_host_port(wrong));
    }
}

}  // namespace
}  // namespace sanquan
