// A dataset that is provided instead of sold: open, on application, shared or entrusted. It takes a sale's steps, without a listing.
#pragma once

#include <string>

#include "client/trade/ledger.h"
#include "client/trade/sell/moves.h"

namespace sanquan::trade {

// kBadRequest for choices that no statement could hold.
Status read_provision_choices(const Session& session, Sale& sale);

// Reads the standing statement from the sale's steps, and what the owners have withdrawn.
Status read_provision(Ledger& ledger, Sale& sale);
ProvisionState provision_in(const api::AssetSteps& steps);

// The standing statement, changed by what this run states. Remembered choices count only while there is none.
ProvisionTerms planned_provision(const Sale& sale);
bool is_opened(const Sale& sale);

// Open data goes to the party's present host unasked. Other data goes only to a host that the user has named.
std::string planned_host(const SellingParty& party, const Sale& sale);
bool is_hosted(const SellingParty& party, const Sale& sale);

// Whether nothing but the delivery is left.
bool is_provision_complete(const Sale& sale);

wire::Operation consent_for(const Sale& sale, const char* form, const std::string& party);
wire::Operation provision_statement(const std::string& asset, const ProvisionTerms& terms);

// A conflict instead, if the run would undo a withdrawal without --again.
Status add_provision_statement(const Session& session, const SellingParty& party, const Sale& sale,
                               SaleMoves& moves);

// The consents for the host and the offices, once the stages are recorded or among the moves.
Status add_recipients_moves(const Session& session, const SellingParty& party, const Sale& sale,
                            SaleMoves& moves);

}  // namespace sanquan::trade
