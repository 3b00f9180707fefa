// Pairs files with the entries that `import catalogue` made, so that providing them registers nothing twice.
#pragma once

#include <vector>

#include "client/trade/ledger.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// Gives a sale the member's entry that has its identifier, or otherwise its title. kBadRequest if that is ambiguous.
Status find_catalogue_entries(const Session& session, Ledger& ledger, std::vector<Sale>& sales);

}  // namespace sanquan::trade
