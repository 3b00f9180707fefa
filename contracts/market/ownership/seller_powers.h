// Decides whether an owner that sells shares of an asset also loses its own grants on it, such as
// the right to sell licences. The postconditions on ownership enforce this, and the gateway shows
// it to those who are about to sign. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// In basis points.
struct SharesSold {
    std::uint32_t seller_before = 0;
    std::uint32_t seller_after = 0;
    std::uint32_t buyer_after = 0;
};

// Whether the seller loses those grants. It always does if it sells all its shares. Otherwise it
// keeps them in two cases:
//  - It still has the deciding majority, so it could grant them to itself again.
//  - The other owners had that majority before the sale, so they chose it as their operator, and
//    the buyer does not now have the majority alone.
bool gives_up_rights(const ReadView& view, const Context& context, const SharesSold& sold);

// Ends the rights by which a seller that stays an owner could license the asset or shut others out, except those that it
// paid for. Returns their ids.
std::vector<std::string> end_sellers_powers(Overlay& overlay, const Context& context,
                                            const std::string& code, const std::string& seller);

}  // namespace sanquan::contracts
