// What the ordinary reviews of an asset mean for its editions. Before rules version 4, these do nothing. Pure.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::contracts {

// A grading of live data approves it as a series, as it is described now.
void note_series_grading(Overlay& overlay, const Context& context, const std::string& code);

// So does its secrecy review. The last review that changed content needs also lets out the correction that waits for it.
void note_series_review(Overlay& overlay, const Context& context, const wire::RecordReview& review);

}  // namespace sanquan::contracts
