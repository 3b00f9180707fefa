// What a plan includes and what it has earned, by the three rules of subscriptions. Sums are exact.
#pragma once

#include "tests/referee/judge/worth.h"

namespace sanquan::referee {

// Whether the dates of the plan include this edition. Stops have postponed its deadline by `delay`.
bool includes(const Minutes& minutes, const Deal& deal, std::uint32_t number, Ms delay);
// Whether this edition would add to the seller's earnings once it has had its week.
bool can_earn(const Minutes& minutes, const Deal& deal, std::uint32_t number);
// The price of the editions whose week was over at that moment.
Fen earned_by(const Minutes& minutes, const Deal& deal, Ms moment, bool only_sure = false);
// What the payees keep in the end. It is one sum, unless the verdicts on a complaint differ.
Worth worth_of_plan(const Minutes& minutes, const Deal& deal);

}  // namespace sanquan::referee
