// A record of the file beside a dataset of the ledger that may be the same one.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "client/import/datasets/catalogue.h"

namespace sanquan::imports {

struct Pairing {
    CatalogueRecord* record = nullptr;
    const HeldDataset* held = nullptr;

    [[nodiscard]] bool has_same_digest() const {
        return !held->digest.empty() &&
               (held->digest == record->digest || held->digest == record->released_digest ||
                held->digest == record->aliases.digest);
    }
};

// An identifier without what readers and spreadsheets have changed in it: escapes, blanks and leading zeros.
std::string alias_key(const std::string& identifier);

// Pairs the rows of a table with datasets that were registered under other identifiers, one to one in each catalogue.
// Those that `exact` pairs already are left alone.
Result<std::vector<Pairing>> pair_by_aliases(
    const CatalogueImport& job, const std::vector<Pairing>& exact,
    const std::function<bool(const Pairing&)>& is_credible);

}  // namespace sanquan::imports
