// Says for which asset each payee of a deal is paid, and what it was promised. Only this folder calls it. Pure.
//
// Example: one payee owns two sources of a product, whose grants promise 10 % and 20 %. It received
// 3,001 fen of a price of 10,005. The first source is credited with a third, rounded down to 1,000,
// and the last with the remaining 2,001. The exact share is 3,001.5, but a difference of less than
// one fen counts as paid in full.
#pragma once

#include <vector>

#include "contracts/core/contract.h"
#include "node/reports/deals/deal.h"

namespace sanquan::deals {

std::vector<Part> parts_paid(const ReadView& state, const contracts::Context& now, const Deal& deal,
                             const accounting::Payment& payment);

// The parts of what an order has not paid out: what is held, and what went back from escrow.
std::vector<Part> parts_unpaid(const ReadView& state, const contracts::Context& now,
                               const Deal& deal);

// Whether they have the same payee, role and source.
bool is_same_part(const Part& one, const Part& other);
// Adds to the same part.
void merge_part(std::vector<Part>& parts, const Part& more);

}  // namespace sanquan::deals
