// The way of provision by which owners entrust a dataset to a platform company, for a share of its products' prices.
#pragma once

#include "client/trade/sell/moves.h"

namespace sanquan::trade {

bool is_entrusted(const Sale& sale);

// Fills in `sale.entrusting`. kBadRequest.
Status read_entrusting_choices(Session& session, const SellingParty& party, Sale& sale);

EntrustingTerms entrusting_in(const api::Entrusting& stated);

// The standing terms, changed by what this run states. After a lapse they name the successor.
EntrustingTerms planned_entrusting(const Sale& sale);

// Refuses terms that are incomplete, that would leave a platform's grant behind, or that renew without --again.
Status check_entrusting(const Session& session, const SellingParty& party, const Sale& sale);

// The consent, the grant and the stage, as soon as the ledger takes them.
Status add_entrusting_moves(const SellingParty& party, const Sale& sale, SaleMoves& moves);

// The platform moves its product to the grants of sources that were entrusted again.
Status add_source_renewals(const Sale& sale, SaleMoves& moves);

}  // namespace sanquan::trade
