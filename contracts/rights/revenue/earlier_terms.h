// Keeps owners from lowering their terms by accident. An operator with two grants can sell under
// the cheaper one. So a second grant must keep the royalty rate and the minimum prices that a
// running one states, unless the owners set `lowers_terms`. Co-owners who all sign a grant to one
// of themselves need not set it. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::contracts {

// For a grant by the owners that can earn money: kGrantLowersTerms, which shows the earlier terms.
Verdict require_earlier_terms_kept(const ReadView& view, const Context& context,
                                   const wire::GrantRight& grant);

}  // namespace sanquan::contracts
