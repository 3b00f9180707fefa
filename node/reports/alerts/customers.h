// Tells a routine purchase from one that may only be meant to move money. Pure.
//
// In a busy market, honest sellers also buy from each other. What sets their trades apart is that other customers pay as much.
#pragma once

#include <vector>

#include "node/reports/alerts/inspection.h"
#include "node/reports/alerts/relations.h"

namespace sanquan::alerts {

class Customers {
  public:
    void remember(const Trade& trade);
    // Whether each trade is a licence for which outsiders lately paid about as much, or more.
    [[nodiscard]] bool explain(const Trades& round, const Thresholds& limits,
                               const Relations& relations) const;
    void forget(const Inspection& now);
    void list_maps(RememberedMaps& all) { all.push_back(&by_asset_); }

  private:
    Remembered<Name, Trades> by_asset_;  // the newest licences, oldest first
};

}  // namespace sanquan::alerts
