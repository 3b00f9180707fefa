// Edition 1 as corrected, from which `sell` and `publish` take a series' defaults. Main thread.
#pragma once

#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/trade/edition_rows.h"
#include "client/trade/ledger.h"

namespace sanquan::trade {

struct FirstEdition {
    EditionRows rows = EditionRows::kUnstated;
    std::vector<api::Edition> line;  // the original, and then its corrections
};

Result<FirstEdition> load_first_edition(Ledger& ledger, const std::string& asset);

}  // namespace sanquan::trade
