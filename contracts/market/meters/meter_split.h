// Divides the money that a seller claims for metered calls. A meter pays those who owned the data
// when it was opened, so a change of owners ends it. Pure.
//
// Each claim splits the meter's running total, so many small claims pay everybody what one large
// claim would. If each were rounded by itself, a seller could leave an owner with nothing by
// claiming one minor unit at a time.
//
// Example: the owner's share is 25%, and the seller claims 1 fen four times. The owner's part is
// rounded up, so it gets the first fen, and the seller gets the next three. One claim of 4 fen
// would also pay them 1 and 3.
#pragma once

#include <string>

#include "contracts/rights/revenue/split.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Stores the split of a new meter with a deposit.
void fix_meter_split(Overlay& overlay, const Context& context, const wire::MeterRecord& meter);

// Ends the meters of the asset and of its products, with one write. `before` has the former owners.
void note_owners_change(Overlay& overlay, const Context& context, const std::string& code,
                        const wire::AssetRecord& before);

// Returns the meter with its effective deadlines. They are earlier than the stored ones if the
// meter ends together with the buyer's key that opened it.
wire::MeterRecord with_openers_end(const ReadView& view, wire::MeterRecord meter);
// The same, and also if a change of owners has ended it.
wire::MeterRecord with_owners_change(const ReadView& view, wire::MeterRecord meter);

// The split of an open meter with a deposit, from rules version 4 on.
wire::Split split_of_meter(const ReadView& view, const Context& context,
                           const wire::MeterRecord& meter);

// split_growth returns what one claim pays each payee. `before` and `after` are the splits of the
// running total without and with the claim, and each payee gets the difference. Rounding can make a
// part shrink, so `roundings` carries forward who is underpaid or overpaid. The result holds no
// zero, and sums to the claim.
using Roundings = google::protobuf::RepeatedPtrField<wire::MeterRounding>;
PayoutParts split_growth(Roundings& roundings, const std::string& seller,
                         const std::string& currency, const PayoutParts& before,
                         const PayoutParts& after);

}  // namespace sanquan::contracts
