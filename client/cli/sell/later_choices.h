// What a run says about a file that is registered already. No choice is ignored: it takes effect, or it is refused here.
#pragma once

#include "client/cli/sell/sale.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

// kNotAsRegistered, kAssetSold, kTermWidened and kTermsFixed, each with its remedy.
Status check_later_choices(const Context& context, const SellingParty& party,
                           client::LedgerClient& ledger, const Sale& sale);

// kTermsFixed if the open draft, as /v1/records shows it, asks the other owners for something else than `wanted`.
Status check_open_draft(const Context& context, const SellingParty& party, const std::string& id,
                        const boost::json::object& record, const wire::Operation& wanted);

}  // namespace sanquan::cli
