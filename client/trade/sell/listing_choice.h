// Which of the seller's listings of an asset a run deals with.
//
// The node names the newest that is on sale, and that is another plan as soon as the sale's own waits for approval.
// So the references of the listings decide, and every machine of the seller comes to the same choice:
//
//   sell/ASSET/LAST           the sale's own; LAST was the seller's newest listing of the asset, if any
//   sell/ASSET/replaces/OLD   the sale's own, with new terms
//   plan/ASSET/replaces/OLD   another plan with new terms, which the user named
#pragma once

#include <optional>
#include <string>

#include "client/trade/ledger.h"
#include "client/trade/sell/sale.h"
#include "client/trade/sell/sale_records.h"

namespace sanquan::trade {

// The listing of the choice "listing", or the one that has replaced it. It supplies the terms that were not chosen. kBadRequest.
Result<std::optional<SaleListing>> load_named_listing(const Session& session, Ledger& ledger,
                                                      Sale& sale);

// Takes `named`, otherwise the sale's own listing, otherwise the node's. Afterwards `sale.way` describes that one.
Status choose_listing(Ledger& ledger, const std::optional<SaleListing>& named, Sale& sale);

// Whether a run like this one has made the present listing.
bool has_own_listing(const Sale& sale);

// For the sale's next listing. The ledger takes a reference once, so two runs that saw the same state cannot both add one.
std::string next_listing_reference(const Sale& sale);

}  // namespace sanquan::trade
