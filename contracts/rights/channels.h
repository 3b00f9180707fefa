// An asset's channel 流通渠道 limits who gets the data and what may be asked for it. Rights that were granted before the
// channel was set stay in force; postconditions/right/uses.cc decides what may be paid for their use. Pure.
#pragma once

#include <cstdint>
#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

enum class Consideration : std::uint8_t { kData, kMoney };

// kChannelForbids.
Verdict require_channel_allows(const ReadView& view, const Context& context,
                               const std::string& asset, Consideration consideration);

// For every grant, whether it is given or ordered: kChannelForbids, kBodyNotAuthorised.
Verdict check_channel_of_grant(const ReadView& view, const Context& context,
                               const wire::GrantRight& terms, const std::string& grantor);

// For the listings, orders, sales and aggregations that their own contracts have accepted: kChannelForbids.
Verdict check_channels(const wire::Operation& operation, const Context& context,
                       const ReadView& view);

}  // namespace sanquan::contracts
