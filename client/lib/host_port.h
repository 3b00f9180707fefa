// Where a server is: what may stand for HOST in HOST:PORT, and how the two are written.
//
// Files of others name hosts too (client/cli/founding/part_file.h), so nothing but these three forms is taken. Pure; any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sanquan::client {

enum class HostKind {
    kInvalid,
    kName,     // DNS name (RFC 1123, 2.1), which only a resolver can turn into an address
    kAddress,  // IPv4, or IPv6 without brackets
};

HostKind host_kind(std::string_view host);

// localhost, 127.0.0.0/8 and ::1: nobody else can connect there.
bool is_loopback(std::string_view host);

struct HostPort {
    std::string host;  // IPv6 without brackets
    std::uint16_t port = 0;
};

// "HOST:PORT" with IPv6 in brackets (RFC 3986, 3.2.2) and a port from 1 to 65535.
std::optional<HostPort> parse_host_port(std::string_view text);

std::string host_port(const std::string& host, const std::string& port);

}  // namespace sanquan::client
