// What an invoice's `sales` can name besides a sale. Clients write these, and the books read them (docs/reference/books.md).
#pragma once

#include <string>
#include <string_view>

namespace sanquan {

constexpr std::string_view kPrepaidLink = "prepaid:";    // an order's price, while it is in escrow
constexpr std::string_view kReversesLink = "reverses:";  // the invoice that a red one takes back

// Empty unless `sale` is a link of that kind.
inline std::string link_target(std::string_view link, const std::string& sale) {
    return sale.starts_with(link) ? sale.substr(link.size()) : "";
}

}  // namespace sanquan
