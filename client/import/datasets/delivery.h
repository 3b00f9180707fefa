// Turns the differences into transactions: owners first, then revisions, then new assets.
#pragma once

#include "client/import/datasets/catalogue.h"

namespace sanquan::imports {

// Writes them to --out, for `sanquan submit --jsonl`.
Status write_differences(const CatalogueImport& job);

// Warns if a quota would refuse some of the first differences. It sends nothing.
void warn_of_quota(const CatalogueImport& job);

// Sends those that fit the quotas, and notes the ledger's answer in each record, also when a later transaction fails.
Status send_differences(const CatalogueImport& job);

}  // namespace sanquan::imports
