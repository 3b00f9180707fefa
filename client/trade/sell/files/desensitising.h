// A product that a provider has desensitised (--provider).
//
// The ledger wants a step from the registered content to the one that is sold. The product is therefore registered with a digest
// of its sources' fingerprints, and gets the file's fingerprint when the provider signs. No source's content changes.
#pragma once

#include "client/support/session.h"
#include "client/trade/sell/moves.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// kBadRequest. Call it after the sources have been read.
Status read_desensitising_choices(Session& session, Sale& sale);

// Whether the file is not the asset's content yet, because the provider has still to sign.
bool awaits_provider(const Sale& sale);

// What a new asset is registered with.
Bytes registered_content(const SellingParty& party, const Sale& sale);

// The request to the provider, and the contract with it. kDraftClosed after a refusal of this very request.
Status add_desensitising_moves(const Session& session, const SellingParty& party, const Sale& sale,
                               SaleMoves& moves);

}  // namespace sanquan::trade
