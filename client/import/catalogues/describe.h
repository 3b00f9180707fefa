// Writes down what a record says. Every form arrives here in DCAT's terms, without prefixes.
#pragma once

#include "client/import/catalogues/harvest.h"
#include "client/import/sheets/cell_values.h"

namespace sanquan::imports::forms {

// Fills all of `record` but number, place and digest.
void describe(const boost::json::value& terms, const HarvestOptions& options,
              HarvestedDataset& record);

// Long values are shortened, and notes beyond the 200th are dropped.
void add_note(HarvestedDataset& record, HarvestNote note);

DateOrder date_order_of(const HarvestOptions& options);

}  // namespace sanquan::imports::forms
