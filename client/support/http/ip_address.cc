#include "client/support/http/ip_address.h"

#include <arpa/inet.h>

#include <algorithm>
#include <initializer_list>

#include "client/lib/host_port.h"
#include "ledger/base/number.h"

namespace sanquan::inline support {
namespace {

constexpr unsigned kMappedBytes = 12;
constexpr AddressRange kMappedRange{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff}, 8 * kMappedBytes};

bool has_prefix(const IpAddress& address, const AddressRange& range) {
    for (unsigned bit = 0; bit < range.bits; ++bit) {
        if (((address[bit / 8] ^ range.first[bit / 8]) & (0x80 >> (bit % 8))) != 0) {
            return false;
        }
    }
    return true;
}

bool is_within(const IpAddress& address, std::initializer_list<std::string_view> ranges) {
    return std::ranges::any_of(ranges, [&](std::string_view range) {
        return has_prefix(address, parse_address_range(range).value());
    });
}

// Some web servers add the visitor's port.
std::optional<IpAddress> parse_forwarded(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
    text = text.substr(0, text.find_last_not_of(" \t") + 1);
    const auto place = client::parse_host_port(text);
    return place ? parse_ip_address(place->host) : parse_ip_address(text);
}

}  // namespace

std::optional<IpAddress> parse_ip_address(std::string_view text) {
    const std::string ended(text);
    IpAddress address = kMappedRange.first;
    if (::inet_pton(AF_INET, ended.c_str(), &address[kMappedBytes]) == 1 ||
        ::inet_pton(AF_INET6, ended.c_str(), address.data()) == 1) {
        return address;
    }
    return std::nullopt;
}

std::string ip_address_text(const IpAddress& address) {
    std::array<char, INET6_ADDRSTRLEN> text{};
    const bool is_v4 = has_prefix(address, kMappedRange);
    ::inet_ntop(is_v4 ? AF_INET : AF_INET6, &address[is_v4 ? kMappedBytes : 0], text.data(),
                INET6_ADDRSTRLEN);
    return text.data();
}

std::optional<AddressRange> parse_address_range(std::string_view text) {
    if (const auto place = client::parse_host_port(text)) {
        const auto address = parse_ip_address(place->host);
        return address ? std::optional(AddressRange{.first = *address, .port = place->port})
                       : std::nullopt;
    }
    const std::size_t slash = text.find('/');
    const auto address = parse_ip_address(text.substr(0, slash));
    const unsigned width = text.find(':') == std::string_view::npos ? 32 : 128;
    const unsigned bits = slash == std::string_view::npos
                              ? width
                              : parse_whole<unsigned>(text.substr(slash + 1)).value_or(width + 1);
    if (!address || bits > width) {
        return std::nullopt;
    }
    return AddressRange{.first = *address, .bits = 128 - width + bits};
}

bool is_in_ranges(std::span<const AddressRange> ranges, const IpAddress& address,
                  std::uint16_t port) {
    return std::ranges::any_of(ranges, [&](const AddressRange& range) {
        return has_prefix(address, range) && (range.port == 0 || range.port == port);
    });
}

bool is_public_address(const IpAddress& address) {
    if (has_prefix(address, kMappedRange)) {
        return !is_within(
            address,
            {"0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16",
             "172.16.0.0/12", "192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24", "192.168.0.0/16",
             "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24", "224.0.0.0/3"});
    }
    // NAT64 leads to the IPv4 address at its end.
    if (is_within(address, {"64:ff9b::/96"})) {
        IpAddress inner = address;
        std::copy_n(kMappedRange.first.begin(), kMappedBytes, inner.begin());
        return is_public_address(inner);
    }
    return is_within(address, {"2000::/3"}) &&
           !is_within(address, {"2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20"});
}

std::string visitor_address(std::string_view peer, std::string_view forwarded_for,
                            std::span<const AddressRange> web_servers) {
    IpAddress address = parse_ip_address(peer.substr(0, peer.find('%'))).value_or(IpAddress());
    // SECURITY: each web server appends whom it heard. Whatever stands before that is the visitor's own claim.
    while (is_in_ranges(web_servers, address)) {
        const std::size_t last = forwarded_for.rfind(',') + 1;
        const auto named = parse_forwarded(forwarded_for.substr(last));
        if (!named) {
            break;
        }
        address = *named;
        forwarded_for = forwarded_for.substr(0, last == 0 ? 0 : last - 1);
    }
    if (!has_prefix(address, kMappedRange)) {
        std::fill(address.begin() + 8, address.end(), std::uint8_t{0});
    }
    return ip_address_text(address);
}

}  // namespace sanquan::inline support
