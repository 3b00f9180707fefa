// What a seller of shares gives up besides them. The door for ownership enforces this, and the gateway shows it to those
// who are about to sign. Pure.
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

// A seller that still decides alone could grant itself everything anew, so it keeps its rights. So does a small owner that
// the others chose as their operator, unless it leaves or sells to somebody who then decides alone.
bool gives_up_rights(const ReadView& view, const Context& context, const SharesSold& sold);

// Ends the rights by which a seller that stays an owner could license the asset or shut others out, except those that it
// paid for. Returns their ids.
std::vector<std::string> end_sellers_powers(Overlay& overlay, const Context& context,
                                            const std::string& code, const std::string& seller);

}  // namespace sanquan::contracts
