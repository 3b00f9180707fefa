// A holder of two grants sells under the one that suits it. So a second grant keeps the share and the least prices that the
// owners stated in a running one, unless they sign that it lowers them. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::contracts {

// For a grant by the owners that can earn money: kGrantLowersTerms, which shows the earlier terms.
Verdict require_earlier_terms_kept(const ReadView& view, const Context& context,
                                   const wire::GrantRight& grant);

}  // namespace sanquan::contracts
