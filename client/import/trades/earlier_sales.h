// Recognises the rows that an earlier run booked, under their own reference or another.
#pragma once

#include <vector>

#include "client/import/trades/booked_sales.h"
#include "client/support/session.h"

namespace sanquan::imports {

// Marks a row kAlreadyDone if its reference sold its asset, with or without the escape _x000D_.
void recognise_booked(const BookedSales& booked, const SheetTable& table,
                      std::vector<TradeRow>& trades);

// `earlier` holds the same rows as an earlier release read them. Where those are kAlreadyDone, their references count.
void adopt_earlier_references(const Session& session, const std::vector<TradeRow>& earlier,
                              std::vector<TradeRow>& trades);

// Holds each row that equals a booked sale in all but a reference that was damaged, or made from other columns.
void hold_repeats(const Session& session, const BookedSales& booked, const SheetTable& table,
                  std::vector<TradeRow>& trades);

// Gives each kAlreadyDone row the id of its sale, or refuses it if that sale had other terms.
// When the journal lacks the sale, the row's reason says that its terms were not compared.
void compare_with_booked(const Session& session, const BookedSales& booked,
                         std::vector<TradeRow>& trades);

}  // namespace sanquan::imports
