// Paid time under rules versions 2 and 3, where only stops of the asset itself and of the holder count. Pure.
//
// Example: a paid licence runs from day 0 to day 30. Freezing the asset for 5 of those days moves
// its end to day 35. Freezing the seller does not move it.
#pragma once

#include <cstdint>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// As their namesakes in clock.h.
std::uint64_t paid_until_before_4(const ReadView& view, const Context& context,
                                  const wire::GrantRecord& grant);
std::uint64_t sold_until_before_4(const ReadView& view, std::string_view code,
                                  const wire::GrantIndexRecord& index);
void note_settlement_before_4(Overlay& overlay, const Context& context, std::string_view grant);

}  // namespace sanquan::contracts
