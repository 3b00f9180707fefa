// A file or an API that is made from other assets, under their owners' grants. Once it is registered, it sells like any other.
#pragma once

#include <string>

#include "client/support/session.h"
#include "client/trade/ledger.h"
#include "client/trade/sell/moves.h"
#include "client/trade/sell/sale.h"
#include "ledger/base/amount.h"

namespace sanquan::trade {

// Reads the sources that --from names, and takes from them the declarations that the user left out.
// Fails if their grants rule out the sale's terms, which the ledger would say only after the offices' work.
Status read_product_sources(Session& session, Ledger& ledger, const SellingParty& party,
                            Sale& sale);

// Adds the listing that the seller has in mind to api::PreviewProduct or api::GetSteps.
void set_listing_intent(const Sale& sale, const SaleTerms& terms, auto& request) {
    request.provider(sale.options.provider.text);
    if (sale.options.price.is_set) {
        request.price(Amount::decode(terms.price.amount()).value_or(Amount()).to_string() + ':' +
                      terms.price.currency());
    }
    if (terms.term_ms != 0) {
        request.term_ms(terms.term_ms);
    }
    std::string purposes;
    for (const std::string& purpose : terms.purposes) {
        purposes += (purposes.empty() ? "" : ",") + purpose;
    }
    request.purpose(purposes).exchange(terms.exchange);
}

// Asks the node what a new product would owe and need.
// Fails if the shares exceed the price, or the provider cannot do the work.
Status read_product_preview(const Session& session, Ledger& ledger, Sale& sale);

// What registers the file: as a product if it has sources, and otherwise as a dataset.
SaleMoves registration_moves(const Sale& sale);

// kBadInputs if the run names other sources than the registered asset has.
Status require_same_sources(const Session& session, Ledger& ledger, const Sale& sale);

}  // namespace sanquan::trade
