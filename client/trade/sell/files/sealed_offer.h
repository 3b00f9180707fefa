// `sell --sealed`: the owners' consent to a proof, and the seller's offer to deliver sealed.
#pragma once

#include "client/trade/ledger.h"
#include "client/trade/sell/moves.h"

namespace sanquan::trade {

constexpr const char* kSealedConsentForm = "sealed-consent";

// Does the work on the file that the first sealed download would otherwise wait for.
Status prepare_sealed_offer(const Session& session, const SellingParty& party, const Sale& sale);

// Finds out which owners have consented, and whether the listing has ever offered sealing.
Status read_sealed_offer(Ledger& ledger, Sale& sale);

// Adds the party's consent and offer, if they are missing. kSealedNotAllowed, before anything is signed.
Status add_sealed_moves(const Session& session, const SellingParty& party, const Sale& sale,
                        SaleMoves& moves);

}  // namespace sanquan::trade
