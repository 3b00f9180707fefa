// Divides a price so that rounding favours the owners over the seller who chose it. Pure.
//
// The price is first divided by largest remainder, so a fee can be rounded either way. Each owner
// that was rounded down then takes one minor unit from the seller. If the seller has nothing, that
// unit comes from a fee that was rounded up.
//
// Example: of 101 fen, a fee gets 6%, the seller 64% and an owner 30%. The exact amounts are 6.06,
// 64.64 and 30.3. The first step gives 6, 65 and 30, and the second 6, 64 and 31.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/core/verdict.h"
#include "ledger/base/amount.h"

namespace sanquan::contracts {

struct Portion {
    enum class Kind : std::uint8_t { kOwner, kSeller, kFee };
    std::string payee;
    std::uint32_t basis_points = 0;  // above 0 for an owner
    Kind kind = Kind::kFee;
};

// One amount per portion; the portions sum to 10,000 and the amounts to `price`. An owner's amount
// is rounded up while money is left for that. Only the seller can lose a whole minor unit.
std::vector<Amount> divide_price(Amount price, const std::vector<Portion>& portions);

// kShareRoundedAway when a price above zero leaves an owner with nothing.
Verdict require_every_owner_paid(Amount price, const std::vector<Portion>& portions);

}  // namespace sanquan::contracts
