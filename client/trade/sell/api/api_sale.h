// `sell --api`: what differs when a sale offers the routes of an HTTP service instead of a file.
#pragma once

#include "client/trade/ledger.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// --api gives its name.
Result<Sale> sale_of_api(const Session& session, const SaleOptions& options);

// The served API's text, with this run's choices in it. It may still lack its URL or routes.
Result<seller::ApiText> chosen_api_text(const Session& session, const SellingParty& party,
                                        const Sale& sale);
// Whether this run states anything that `sanquan serve` uses.
bool states_served_api(const Sale& sale);
// kTooLong, with its remedy.
tl::unexpected<Error> too_many_parameters(const Session& session);

// Refuses the options of an API for a file, and the reverse. For an API, it reads its terms and sets its fingerprint.
Status read_api_terms(Session& session, const SellingParty& party, Sale& sale);

// Tells `sanquan serve` where the calls go. What the seller has edited by hand stays, unless this run states it anew.
Status save_api(const SellingParty& party, const Sale& sale);

// Finds the minimum price of a call in the grant that binds the operator or protects the co-owners.
Status read_minimum_call_price(Ledger& ledger, const SellingParty& party, Sale& sale);

// Whether a call costs less in `offer` than in `least`, or is priced in another currency.
bool undercuts(const wire::CallOffer& offer, const wire::CallOffer& least);

}  // namespace sanquan::trade
