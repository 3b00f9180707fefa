// The grammar of hosts and of HOST:PORT, for the rules, a node's configuration and the client.
//
// The rules judge a node's address by these functions, so what they accept never changes, and no resolver or system library
// takes part. Pure; any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sanquan {

constexpr std::size_t kHostNameBytesMax = 253;  // RFC 1035

// Four numbers up to 255, without leading zeros.
bool is_ipv4(std::string_view text);

// Eight groups, or up to seven around one "::" (RFC 4291, 2.2, forms 1 and 2).
bool is_hex_ipv6(std::string_view text);

// One of the above, or an IPv6 address that ends in an IPv4 address (form 3).
bool is_ip_address(std::string_view text);

// Whether the last label is empty or a number. No top-level domain is one, but a mistyped address ends in one.
bool ends_in_number(std::string_view name);

// Labels of letters, digits and inner hyphens (RFC 1123, 2.1).
bool is_dns_name(std::string_view text);

struct HostAndPort {
    std::string_view host;  // without brackets
    bool is_bracketed = false;
    std::uint16_t port = 0;
};

// Needs a port from 1 to 65535, and brackets around a host with colons (RFC 3986, 3.2.2). The caller judges the host.
std::optional<HostAndPort> split_host_port(std::string_view text);

// Puts an IPv6 address in brackets.
std::string join_host_port(const std::string& host, const std::string& port);

}  // namespace sanquan
