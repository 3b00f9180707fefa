// Where a node can be reached, as text that every node reads the same way: no resolver and no library decides.
#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/governance/nodes.h"

namespace sanquan::contracts {
namespace {

constexpr std::size_t kHostBytesMax = 253;  // RFC 1035
constexpr std::size_t kLabelBytesMax = 63;

bool is_digit(char c) { return c >= '0' && c <= '9'; }

bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

// A number without leading zeros, so that one address has one spelling.
bool is_number(ByteView text, std::uint32_t most) {
    if (text.empty() || text.size() > 5 || !std::all_of(text.begin(), text.end(), is_digit) ||
        (text.front() == '0' && text.size() > 1)) {
        return false;
    }
    std::uint32_t value = 0;
    for (const char c : text) {
        value = value * 10 + static_cast<std::uint32_t>(c - '0');
    }
    return value <= most;
}

// How many parts the separator makes of `text`; 0 when one of them does not fit.
template <typename Fits>
std::size_t count_parts(ByteView text, char separator, Fits fits) {
    std::size_t parts = 1;
    for (auto end = text.find(separator); end != ByteView::npos; end = text.find(separator)) {
        if (!fits(text.substr(0, end))) {
            return 0;
        }
        text.remove_prefix(end + 1);
        ++parts;
    }
    return fits(text) ? parts : 0;
}

bool is_label(ByteView text) {
    return !text.empty() && text.size() <= kLabelBytesMax && text.front() != '-' &&
           text.back() != '-' && std::all_of(text.begin(), text.end(), [](char c) {
               return is_letter(c) || is_digit(c) || c == '-';
           });
}

bool is_ipv4(ByteView text) {
    return count_parts(text, '.', [](ByteView part) { return is_number(part, 255); }) == 4;
}

bool is_name(ByteView text) {
    // What ends in a number is an IPv4 address or a mistake.
    const ByteView last = text.substr(text.rfind('.') + 1);
    return text.size() <= kHostBytesMax && count_parts(text, '.', is_label) != 0 &&
           !std::all_of(last.begin(), last.end(), is_digit);
}

// Groups of one to four hexadecimal digits; 0 when there is anything else.
std::size_t count_groups(ByteView text) {
    return count_parts(text, ':', [](ByteView part) {
        return !part.empty() && part.size() <= 4 &&
               std::all_of(part.begin(), part.end(), [](char c) {
                   return is_digit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
               });
    });
}

// Eight groups, or up to seven around one "::" (RFC 4291 2.2, forms 1 and 2).
bool is_ipv6(ByteView text) {
    const auto gap = text.find("::");
    if (gap == ByteView::npos) {
        return count_groups(text) == 8;
    }
    std::size_t groups = 0;
    for (const ByteView side : {text.substr(0, gap), text.substr(gap + 2)}) {
        const std::size_t count = count_groups(side);
        if (count == 0 && !side.empty()) {
            return false;
        }
        groups += count;
    }
    return groups <= 7;
}

bool is_host(ByteView text) {
    if (text.starts_with('[')) {
        return text.ends_with(']') && is_ipv6(text.substr(1, text.size() - 2));
    }
    return is_ipv4(text) || is_name(text);
}

}  // namespace

Verdict check_node_address(ByteView address) {
    const auto colon = address.rfind(':');
    const bool fits =
        address.empty() ||
        (colon != ByteView::npos && is_host(address.substr(0, colon)) &&
         is_number(address.substr(colon + 1), 65'535) && address.substr(colon + 1) != "0");
    return fits ? kPass : refuse(Code::kBadNodeAddress, {fact("address", address)});
}

}  // namespace sanquan::contracts
