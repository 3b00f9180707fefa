// Which organisation owns what each publisher publishes. An equal name only suggests a member; a person confirms it.
#pragma once

#include "client/import/datasets/catalogue.h"

namespace sanquan::imports {

// Applies --owners and --owner. kBadRequest names the row that is wrong.
Status assign_owners(const CatalogueImport& job);

// Gives every other publisher an unclaimed owner, once the catalogue is identified, and suggests members.
void derive_owners(const CatalogueImport& job);

// Writes the table for a person to complete. It never replaces a file; kIo.
Status write_owners_table(const CatalogueImport& job);

}  // namespace sanquan::imports
