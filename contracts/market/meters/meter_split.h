// Whom a meter pays: those who owned the data when it was opened. A change of owners therefore ends it. Pure.
//
// Many small claims pay everybody what one large one would. Rounding each claim by itself would let a seller, by claiming
// one minor unit at a time, leave an owner with nothing.
#pragma once

#include <string>

#include "contracts/rights/split.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Stores the split of a new meter with a deposit.
void fix_meter_split(Overlay& overlay, const Context& context, const wire::MeterRecord& meter);

// Ends the meters of the asset and of its products, with one write. `before` has the former owners.
void note_owners_change(Overlay& overlay, const Context& context, const std::string& code,
                        const wire::AssetRecord& before);

// The meter, with its end and its time for claims brought forward if it ends with the key that opened it.
wire::MeterRecord with_openers_end(const ReadView& view, wire::MeterRecord meter);
// The same, and also if a change of owners has ended it.
wire::MeterRecord with_owners_change(const ReadView& view, wire::MeterRecord meter);

// The split of an open meter with a deposit, from rules version 4 on.
wire::Split split_of_meter(const ReadView& view, const Context& context,
                           const wire::MeterRecord& meter);

// `before` and `after` divide all that was paid, without and with a claim. Each payee gets the growth of its part.
// A part can also shrink by rounding; `roundings` then notes who is behind or ahead.
// The result holds no zero, and sums to the claim.
using Roundings = google::protobuf::RepeatedPtrField<wire::MeterRounding>;
PayoutParts split_growth(Roundings& roundings, const std::string& seller,
                         const std::string& currency, const PayoutParts& before,
                         const PayoutParts& after);

}  // namespace sanquan::contracts
