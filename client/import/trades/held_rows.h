// Holds back the rows that are booked only with the user's consent.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "client/import/trades/trade_rows.h"
#include "client/support/language.h"

namespace sanquan::imports {

// Sets `unfinished` in each row that says it is not a completed sale, unless --where asks for that very value or for its status.
// Returns the --where options that would leave those rows out.
std::string find_unfinished(const SheetTable& table, const RowFilter& filter,
                            std::vector<TradeRow>& trades);

void hold_unfinished(const Language& language, std::vector<TradeRow>& trades);

void hold_zero_prices(const Language& language, std::vector<TradeRow>& trades);

// Whether the user agrees to book the rows that are held for this doubt.
using TradeConsent = std::function<bool(TradeDoubt)>;

// Asks if there are such rows, and releases them if the user agrees.
void seek_consent(const TradeConsent& consent, TradeDoubt doubt, std::vector<TradeRow>& trades);

}  // namespace sanquan::imports
