// How rules version 1 divides the price of an order: rounding favours nobody. Pure.
//
// Example: a split gives the seller 90% and the owner 10%. Of 11 fen they get 10 and 1, because the
// odd fen goes to the largest remainder.
#pragma once

#include "contracts/rights/revenue/split.h"
#include "ledger/base/amount.h"
#include "ledger/codec/split.pb.h"

namespace sanquan::contracts {

Parts divide_before_2(Amount price, wire::Split split);

}  // namespace sanquan::contracts
