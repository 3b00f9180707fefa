#include "ledger/base/host_name.h"

#include <algorithm>

#include "ledger/base/number.h"

namespace sanquan {
namespace {

constexpr std::size_t kHostLabelBytesMax = 63;

// How many parts the separator makes of `text`; 0 when one of them does not fit.
std::size_t count_host_parts(std::string_view text, char separator,
                             bool (*fits)(std::string_view)) {
    std::size_t parts = 1;
    for (auto end = text.find(separator); end != std::string_view::npos;
         end = text.find(separator)) {
        if (!fits(text.substr(0, end))) {
            return 0;
        }
        text.remove_prefix(end + 1);
        ++parts;
    }
    return fits(text) ? parts : 0;
}

// Without leading zeros, one address has one spelling.
bool is_ipv4_octet(std::string_view text) {
    return parse_whole<std::uint8_t>(text).has_value() && (text.size() == 1 || text.front() != '0');
}

bool is_ipv6_group(std::string_view text) {
    return text.size() <= 4 && parse_whole<std::uint16_t>(text, 16).has_value();
}

bool is_dns_label(std::string_view text) {
    return !text.empty() && text.size() <= kHostLabelBytesMax && text.front() != '-' &&
           text.back() != '-' && std::ranges::all_of(text, [](char c) {
               return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                      c == '-';
           });
}

}  // namespace

bool is_ipv4(std::string_view text) { return count_host_parts(text, '.', is_ipv4_octet) == 4; }

bool is_hex_ipv6(std::string_view text) {
    const auto gap = text.find("::");
    if (gap == std::string_view::npos) {
        return count_host_parts(text, ':', is_ipv6_group) == 8;
    }
    std::size_t groups = 0;
    for (const std::string_view side : {text.substr(0, gap), text.substr(gap + 2)}) {
        const std::size_t count = count_host_parts(side, ':', is_ipv6_group);
        if (count == 0 && !side.empty()) {
            return false;
        }
        groups += count;
    }
    return groups <= 7;
}

bool is_ip_address(std::string_view text) {
    const std::size_t tail = text.rfind(':') + 1;  // 0 without a colon
    if (!is_ipv4(text.substr(tail))) {
        return is_hex_ipv6(text);
    }
    // The IPv4 address takes the place of two groups.
    return tail == 0 || is_hex_ipv6(std::string(text.substr(0, tail)).append("0:0"));
}

bool ends_in_number(std::string_view name) {
    return name.find_first_not_of("0123456789", name.rfind('.') + 1) == std::string_view::npos;
}

bool is_dns_name(std::string_view text) {
    return text.size() <= kHostNameBytesMax && count_host_parts(text, '.', is_dns_label) != 0 &&
           !ends_in_number(text);
}

std::optional<HostAndPort> split_host_port(std::string_view text) {
    const auto colon = text.rfind(':');
    if (colon == std::string_view::npos) {
        return std::nullopt;
    }
    const std::string_view host = text.substr(0, colon);
    const std::uint16_t port = parse_whole<std::uint16_t>(text.substr(colon + 1)).value_or(0);
    const bool is_bracketed = host.starts_with('[') && host.ends_with(']');
    if (port == 0 || (!is_bracketed && host.find(':') != std::string_view::npos)) {
        return std::nullopt;
    }
    return HostAndPort{is_bracketed ? host.substr(1, host.size() - 2) : host, is_bracketed, port};
}

std::string join_host_port(const std::string& host, const std::string& port) {
    const bool is_ipv6 = host.find(':') != std::string::npos;
    return (is_ipv6 ? "[" + host + "]" : host) + ":" + port;
}

}  // namespace sanquan
