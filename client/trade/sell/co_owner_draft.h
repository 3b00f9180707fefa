// Moves that need co-owners whose keys are on other machines.
#pragma once

#include "client/trade/ledger.h"
#include "client/trade/sell/moves.h"

namespace sanquan::trade {

// Adds the owners of the minimum prices to the signers of a plan with further editions.
Status add_price_setters(Ledger& ledger, const SellingParty& party, const Sale& sale,
                         SaleMoves& moves);

// Wraps the moves into a draft for the other owners. If one is open or has lapsed, the sale notes that and the moves are dropped.
Status ask_co_owners(Ledger& ledger, const SellingParty& party, Sale& sale, SaleMoves& moves);

}  // namespace sanquan::trade
