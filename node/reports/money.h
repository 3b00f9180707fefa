// Where the ledger's money is. Balances and escrows are added up independently of the supply, so a reader can compare them. Pure.
#pragma once

#include <map>
#include <string>

#include "node/reports/figures.h"
#include "node/reports/source.h"

namespace sanquan::reports {

struct MoneyPlaces {
    Turnover balances;
    Total orders;
    Total deposits;  // of subscriptions and packages
    Total meters;
    Total escrow;  // the three above together
};

// Fills in the currencies that `places` has.
Status locate_money(const Source& source, std::map<std::string, MoneyPlaces>& places);

}  // namespace sanquan::reports
