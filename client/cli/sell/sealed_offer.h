// `sell --sealed`: the owners' consent to a proof, and the seller's offer to deliver sealed.
#pragma once

#include <string>

#include "client/cli/sell/moves.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

// Does the work on the file that the first sealed download would otherwise wait for.
Status prepare_sealed_offer(const Context& context, const SellingParty& party, const Sale& sale);

// Finds out which owners have consented, and whether the listing has ever offered sealing.
Status read_sealed_offer(client::LedgerClient& ledger, Sale& sale);

// Adds the party's consent and offer, if they are missing. kSealedNotAllowed, before anything is signed.
Status add_sealed_moves(const Context& context, const SellingParty& party, const Sale& sale,
                        SaleMoves& moves);

// What the seller must know before it signs, or an empty text.
std::string sealed_preview(const Context& context, const Sale& sale);

// Who else must act before buyers can order sealed, or an empty text.
std::string sealed_offer_advice(const Context& context, const Sale& sale);

}  // namespace sanquan::cli
