// Keeps the names of the files and sheets inside personal data off the ledger, because they are often people's. Any thread.
#pragma once

#include "client/inspect/inspection.h"

namespace sanquan::inspect {

// Whether the columns' labels hold the names of files or sheets.
bool names_tables(const Inspection& inspection);

// Lists only the columns that have identifiers, and numbers their tables. A single table stays as it is.
Inspection without_table_names(Inspection inspection);

// Whether buyers find that the file agrees with that result. They look for each column with
// identifiers under its table's true name, and reject the delivery if it is not listed so.
bool is_checkable_without_names(const Inspection& inspection);

}  // namespace sanquan::inspect
