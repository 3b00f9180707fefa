// Applies an asset's grading and reviews to its series of editions. Before rules version 4, these
// functions do nothing. Pure.
//
// Live data is approved as a series once both a grading and a passed secrecy review cover the same
// description. The frequency in that description then binds the seller.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::contracts {

// Records that the grading covers the present description, if the asset is live data.
void note_series_grading(Overlay& overlay, const Context& context, const std::string& code);

// Records the same for a passed secrecy review. After a passed review of any kind, it also
// publishes the processed edition that was waiting, if the asset is now ready for the market.
void note_series_review(Overlay& overlay, const Context& context, const wire::RecordReview& review);

}  // namespace sanquan::contracts
