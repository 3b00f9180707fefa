// Keeps a seller from evading a minimum price, which is compared only with the listed price. A plan
// that includes future or past editions can make the data much cheaper, and so can an early end
// with a refund. Both therefore need the consent of the owners who set the minimum. Pure.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Checks that the owners have signed for every minimum price that binds a sale of `asset` under
// `grant`. Their majority is enough, unless a pact requires all (minority.h). Refuses with
// kBelowLeastPrice, and a `signature_of` for each missing owner.
Verdict require_price_setters(const ReadView& view, const Context& context,
                              const std::string& asset, const std::string& grant);

// The same, if the licence's end would return money from a deposit.
Verdict require_early_end_signed(const ReadView& view, const Context& context,
                                 const wire::GrantRecord& licence);

}  // namespace sanquan::contracts
