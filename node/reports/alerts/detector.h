// Runs every alert rule over the journal, one row at a time. The same rows give the same alerts. Pure.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "node/reports/alerts/combination.h"
#include "node/reports/alerts/deal_patterns.h"
#include "node/reports/alerts/dormancy.h"
#include "node/reports/alerts/prices.h"
#include "node/reports/alerts/relations.h"
#include "node/reports/alerts/round_trips.h"

namespace sanquan::alerts {

class Detector {
  public:
    // The alerts that `row` completes, ordered by id. Rows must come in ledger order.
    std::vector<Alert> inspect(const journal::Row& row, const Thresholds& limits,
                               const DealFacts& facts = {});

  private:
    void inspect_trade(Inspection& now);
    void inspect_acquisition(Inspection& now, const journal::Row& row);
    Name name_of(const std::string& id);
    [[nodiscard]] Alert make_alert(const Inspection& now, const Finding& finding) const;

    std::map<std::string, Name> names_{{"", 0}};
    std::vector<std::string> ids_{""};  // by name
    RoundTrips round_trips_;
    Prices prices_;
    Dormancy dormancy_;
    Relations relations_;
    Combination combination_;
    DealPatterns deals_;
    Reported reported_;
    TimeMs swept_;
};

}  // namespace sanquan::alerts
