// A minimum price binds only the listed figure. A subscription's term and history, or an early end, can make it worth
// much less, so the owners who set it sign for those. Pure.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// The owners of every minimum price above a sale of `asset` under `grant` have signed.
// kBelowLeastPrice, with a `signature_of` for each who has not.
Verdict require_price_setters(const ReadView& view, const Context& context,
                              const std::string& asset, const std::string& grant);

// The same, if the licence's end would return money from a deposit.
Verdict require_early_end_signed(const ReadView& view, const Context& context,
                                 const wire::GrantRecord& licence);

}  // namespace sanquan::contracts
