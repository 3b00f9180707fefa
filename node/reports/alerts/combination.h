// The rule `combination`: a buyer and its related parties collect many datasets of one sector or region. Pure.
#pragma once

#include <utility>

#include "node/reports/alerts/inspection.h"
#include "node/reports/alerts/relations.h"

namespace sanquan::alerts {

class Combination {
  public:
    // The newest trade gives its buyer a dataset of `scope`, a sector or a region, where `limit` applies.
    void inspect(Inspection& now, const Relations& relations, Name scope, Threshold limit);
    void list_maps(RememberedMaps& all) { all.push_back(&collected_); }

  private:
    // By buyer and scope: how it acquired its latest datasets, oldest first, and at most one more than the limit.
    Remembered<std::pair<Name, Name>, Trades> collected_;
};

}  // namespace sanquan::alerts
