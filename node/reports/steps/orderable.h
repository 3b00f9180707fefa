// Whether anybody could order a listing now. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/policy/trade_stops.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::steps {

// The statements that stop trade in the asset, or by `seller`, who may be empty.
std::vector<contracts::TradeStop> statement_stops(const ReadView& state,
                                                  const contracts::Context& context,
                                                  const std::string& code,
                                                  const std::string& seller);

// The checks of PlaceOrder that no choice of the buyer can satisfy.
contracts::Verdict check_orderable(const ReadView& state, const contracts::Context& context,
                                   const wire::ListingRecord& listing);

// Passes while the listing pays the owners what they are owed.
contracts::Verdict check_listed_split(const ReadView& state, const contracts::Context& context,
                                      const wire::ListingRecord& listing);

}  // namespace sanquan::steps
