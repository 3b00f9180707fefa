// Whether an edition has the same bytes as edition 1, so that an earlier order for those bytes
// bought edition 1. Rules version 5 recognises only this repeat, and only if it was recorded in a
// later block than the order. Pure.
#pragma once

#include <cstdint>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

bool repeats_first_edition_before_6(const ReadView& view, const wire::OrderRecord& order,
                                    std::uint32_t number);

}  // namespace sanquan::contracts
