// Identifiers that a spreadsheet program has turned into rounded numbers or dates, in the file or on the ledger.
//
// Many identifiers share one damaged form, so the form alone never says which dataset a record is.
#pragma once

#include <functional>
#include <vector>

#include "client/import/datasets/catalogue.h"
#include "client/import/datasets/pairing.h"

namespace sanquan::imports {

// Pairs records with datasets of the same publisher and title whose identifiers differ only by damage, where no other fits.
// Those that are `paired` already are left alone.
Result<std::vector<Pairing>> pair_by_damage(const CatalogueImport& job,
                                            const std::vector<Pairing>& paired,
                                            const std::function<bool(const Pairing&)>& is_credible);

// Stops the import where damage leaves it open whether a record is one of the catalogue's datasets, and warns of other damage.
Status settle_damage(const CatalogueImport& job,
                     const std::function<bool(const Pairing&)>& is_credible);

}  // namespace sanquan::imports
