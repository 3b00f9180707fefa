// `sell --api`: what differs when a sale offers the routes of an HTTP service instead of a file.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "client/cli/sell/sale.h"

namespace sanquan::cli {

// The choice "api" is its name.
Result<Sale> sale_of_api(const Context& context, const SaleChoices& choices);

// Refuses the options of an API for a file, and the reverse. For an API, it reads its terms and sets its fingerprint.
Status read_api_terms(Context& context, const SellingParty& party, Sale& sale);

// Tells `sanquan serve` where the calls go. What the seller has edited by hand stays, unless this run states it anew.
Status save_api(const SellingParty& party, const Sale& sale);

// Labels and values for the preview.
std::vector<std::pair<std::string, std::string>> api_preview(const Context& context,
                                                             const Sale& sale,
                                                             const wire::CallOffer& offer);

}  // namespace sanquan::cli
