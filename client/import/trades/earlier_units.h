// The units that releases up to dc14a9b found outside the price column. Derived references on ledgers depend on them. Pure.
#pragma once

#include <set>
#include <string>

#include "client/import/trades/price_column.h"

namespace sanquan::imports {

// The units that stand as words of their own, as in "单位:人民币 万元" or "成交明细(万元)", but not in "合计 35 万元".
std::set<std::string> earlier_units(const SheetCell& cell, const PriceRules& rules);

}  // namespace sanquan::imports
