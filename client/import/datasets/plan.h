// Works out what an import of a catalogue would change.
#pragma once

#include "client/import/datasets/catalogue.h"
#include "ledger/base/result.h"

namespace sanquan::imports {

// Fills the job's catalogue, and writes the table of owners or the transactions if the flags name a file. It sends nothing.
Status plan_import(const CatalogueImport& job);

}  // namespace sanquan::imports
