// Reads what the user typed into the terms and the registration of a sale.
#pragma once

#include <string>
#include <vector>

#include "client/support/session.h"
#include "client/trade/ledger.h"
#include "client/trade/sell/sale.h"
#include "client/trade/sell/sale_note.h"

namespace sanquan::trade {

// The items of an option that may be repeated.
std::vector<std::string> comma_list(const std::string& text);

// Adds what earlier runs noted about the file, and then its fingerprint, terms and registration. kBadRequest names the option.
Status prepare_sale(Session& session, Ledger& ledger, const SellingParty& party,
                    const LostFiles& lost, Sale& sale);

// The registration alone, for a file whose earlier asset has ended.
Status describe_sale(Session& session, const SellingParty& party, Sale& sale);

}  // namespace sanquan::trade
