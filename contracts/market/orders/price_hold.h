// The price of a delivered order stays in escrow while an objection to its asset, or to a source of it, blocks the
// licence. Contracts, views and reports ask here. Pure.
#pragma once

#include <optional>
#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

struct PriceHold {
    std::string asset;  // the order's asset or a source of it
    TimeMs until;       // from rules version 4 on, kUntilDecided for an open objection
    // If so, the buyer can take the price back after `until`, unless an appeal succeeds. Otherwise the seller is paid then.
    bool is_upheld = false;
};

// The hold that keeps the order from being settled now. Before rules version 3 there is none.
std::optional<PriceHold> price_hold(const ReadView& view, const Context& context,
                                    const wire::OrderRecord& order);

}  // namespace sanquan::contracts
