#include "client/lib/host_port.h"

#include "ledger/base/host_name.h"

namespace sanquan::client {

HostKind host_kind(std::string_view host) {
    if (is_ip_address(host)) {
        return HostKind::kAddress;
    }
    return is_dns_name(host) ? HostKind::kName : HostKind::kInvalid;
}

bool is_loopback(std::string_view host) {
    return host == "localhost" || host == "::1" || (host.starts_with("127.") && is_ipv4(host));
}

std::optional<HostPort> parse_host_port(std::string_view text) {
    const auto parts = split_host_port(text);
    if (!parts || host_kind(parts->host) == HostKind::kInvalid ||
        parts->is_bracketed != (parts->host.find(':') != std::string_view::npos)) {
        return std::nullopt;
    }
    return HostPort{std::string(parts->host), parts->port};
}

std::string host_port(const std::string& host, const std::string& port) {
    return join_host_port(host, port);
}

}  // namespace sanquan::client
