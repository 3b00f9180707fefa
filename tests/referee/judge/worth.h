// The signed price of what a buyer could obtain. It is a range where rulings differ, or where earlier rules promise no exact sum.
#pragma once

#include "tests/referee/judge/minutes.h"

namespace sanquan::referee {

struct Worth {
    Fen least = 0;
    Fen most = 0;
};

// After gifts and rulings, and without calls that have a price of their own.
Worth worth_of(const Minutes& minutes, const Deal& deal);
// The price of those calls.
Fen price_of_calls(const Minutes& minutes, const Deal& deal);
// What the buyer is out of pocket besides.
Fen net_payment(const Minutes& minutes, const Deal& deal);
// The most that a seller has earned if its service ends at `until`.
Fen price_of_use(const Minutes& minutes, const Deal& deal, Ms until);
// How far the series dates its editions ahead, as a forecast does.
Ms lead_of(const Minutes& minutes, const Deal& deal);
// That part of the price, and at most all of it.
Fen part_of(const Deal& deal, double part, double whole);
Fen price_of_time(const Deal& deal, Ms time);
// The most that so many periods can cost.
Fen price_of_periods(const Minutes& minutes, const Deal& deal, std::int64_t periods);

}  // namespace sanquan::referee
