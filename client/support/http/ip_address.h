// IP addresses as a public server judges them: where it may connect, and who counts as one visitor. Pure; any thread.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace sanquan::inline support {

// IPv4 is mapped into IPv6, so that no address has two spellings.
using IpAddress = std::array<std::uint8_t, 16>;

std::optional<IpAddress> parse_ip_address(std::string_view text);
std::string ip_address_text(const IpAddress& address);

struct AddressRange {
    IpAddress first = {};
    unsigned bits = 128;
    std::uint16_t port = 0;  // 0: any
};

// IP, IP/BITS or IP:PORT. The last form has IPv6 in brackets.
std::optional<AddressRange> parse_address_range(std::string_view text);

bool is_in_ranges(std::span<const AddressRange> ranges, const IpAddress& address,
                  std::uint16_t port = 0);

// False for loopback, private, link-local, multicast and reserved addresses (RFC 6890), also inside an IPv6 address.
bool is_public_address(const IpAddress& address);

// Who sent a request that came from `peer`. Only `web_servers` are believed about X-Forwarded-For.
// An IPv6 visitor is the first address of its /64, because it can use all of them.
std::string visitor_address(std::string_view peer, std::string_view forwarded_for,
                            std::span<const AddressRange> web_servers);

}  // namespace sanquan::inline support
