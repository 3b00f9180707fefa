// Keeps one operator from interrupting another's sales. Processing an asset ends its reviews, and
// nobody can sell it until they are repeated. So the ledger records who offers the asset, and
// processing needs the owners' signatures while somebody else does. Pure.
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
