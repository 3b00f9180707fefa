// A file or an API that is made from other assets, under their owners' grants. Once it is registered, it sells like any other.
#pragma once

#include <string>

#include "client/support/session.h"
#include "client/trade/ledger.h"
#include "client/trade/sell/moves.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// Reads the sources that --from names, and takes from them the declarations that the user left out.
// Fails if their grants rule out the sale's terms, which the ledger would say only after the offices' work.
Status read_product_sources(Session& session, Ledger& ledger, const SellingParty& party,
                            Sale& sale);

// Asks the node what a new product would owe and need; `intent` is the rest of the query.
// Fails if the shares exceed the price, or the provider cannot do the work.
Status read_product_preview(const Session& session, Ledger& ledger, const std::string& intent,
                            Sale& sale);

// What registers the file: as a product if it has sources, and otherwise as a dataset.
SaleMoves registration_moves(const Sale& sale);

// kBadInputs if the run names other sources than the registered asset has.
Status require_same_sources(const Session& session, Ledger& ledger, const Sale& sale);

}  // namespace sanquan::trade
