// The order in which the sales of a file are booked. Many exports list the newest first. Pure.
//
// Booked as listed, such a file would pass an asset to its last buyer at once, and the sales between could never follow.
#pragma once

#include <cstdint>
#include <vector>

#include "client/import/trades/trade_rows.h"

namespace sanquan::imports {

enum class BookingOrder : std::uint8_t {
    kAsListed,
    kByDate,
    kFromBottom,    // no date tells, but only then does each seller own what it sells
    kDespiteDates,  // as listed, because by date more sellers would not own what they sell
};

// Sets the `turn` of each sale. `trades` has one entry for each row of the table.
BookingOrder settle_booking_order(const SheetTable& table, std::vector<TradeRow>& trades);

// The indexes of all rows, by their turn.
std::vector<std::size_t> in_booking_order(const std::vector<TradeRow>& trades);

// What to tell the user; empty for kAsListed.
const char* booking_order_sentence(BookingOrder order, const Language& language);

}  // namespace sanquan::imports
