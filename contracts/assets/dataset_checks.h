// The shape of what a dataset says, for its registration and its revisions. Pure.
#pragma once

#include "contracts/core/verdict.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::contracts {

// Passes a complete record within its limits: kBadDataset, kTooLong, kBadText, kBadLength.
Verdict check_dataset(const wire::Dataset& dataset);

// The same with details. Titles, publishers and keywords may then hold the joiners that Persian and Hindi words need.
Verdict check_dataset(const wire::Dataset& dataset, const wire::DatasetDetails& details);

// Passes when every date and media type that is stated has its standard form: kBadFieldForm.
Verdict check_dataset_forms(const wire::Dataset& dataset, const wire::DatasetDetails& details);

}  // namespace sanquan::contracts
