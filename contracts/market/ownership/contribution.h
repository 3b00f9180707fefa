// What the buyer of shares gives in kind: a licence, or technology that an appraiser has valued 作价入股.
// Called by TransferShares. Pure.
#pragma once

#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/operations_market.pb.h"

namespace sanquan::contracts {

// kValuationNeeded, kValuationUsed, and the codes of a licence that is sold.
Verdict check_contribution(const wire::TransferShares& transfer, const Context& context,
                           const ReadView& view);

// Grants the licence, uses up the valuation, and adds both to `facts`.
void make_contribution(const wire::TransferShares& transfer, const Context& context,
                       Overlay& overlay, std::vector<Fact>& facts);

}  // namespace sanquan::contracts
