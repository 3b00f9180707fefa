// Reads the records of paid calls. Their tables are empty before rules version 3, so no reader tests the version. Pure.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::contracts {

// Null when the listing sells no calls.
Shared<wire::CallOffer> find_call_offer(const ReadView& view, std::string_view listing);

// Rounded up to a minor unit. Rules about prices judge a meter by it, as they judge a paid use by its fee.
wire::Money price_of_one_call(const wire::CallOffer& offer);

// All calls of the meter as one use, which pays for one call if the offer has a price.
wire::RecordUse use_of(const ReadView& view, const wire::MeterRecord& meter);

// Whether the meter allows no further call.
bool has_ended(const wire::MeterRecord& meter, TimeMs time);

}  // namespace sanquan::contracts
