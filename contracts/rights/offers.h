// Processing ends an asset's reviews, and with them every seller's trade. These rules remember who
// sells, so that one operator cannot stop another. Pure.
#pragma once

#include <string>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// Notes a listing, an order or a licence that is paid per use.
void note_offer(Overlay& overlay, const Context& context, const std::string& asset,
                const std::string& seller, TimeMs until);

// Passes when only the sender offers the asset, or its owners signed: kOfferedByOthers.
Verdict require_no_other_offer(const ReadView& view, const Context& context,
                               const std::string& asset);

}  // namespace sanquan::contracts
