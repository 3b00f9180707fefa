// Runs every alert rule over the journal, one row at a time. The same rows give the same alerts. Pure.
#pragma once

#include <cstdint>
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

    // Continues from `saved`, and frees what it has in memory. Without this call, everything stays in memory.
    void resume(SavedMemory& saved);
    // The entries that have changed since then.
    void list_changes(const EntryVisitor& visit);

  private:
    enum class Counter : std::uint8_t { kNames, kSweptMs };

    RememberedMaps maps();
    [[nodiscard]] std::string id_of(Name name) const;
    void inspect_trade(Inspection& now);
    void inspect_acquisition(Inspection& now, const journal::Row& row);
    Name name_of(const std::string& id);
    [[nodiscard]] Alert make_alert(const Inspection& now, const Finding& finding) const;

    Remembered<Counter, std::uint64_t> counters_;
    Remembered<std::string, Name> names_;
    Remembered<Name, std::string> ids_;
    RoundTrips round_trips_;
    Prices prices_;
    Dormancy dormancy_;
    Relations relations_;
    Combination combination_;
    DealPatterns deals_;
    Reported reported_;
};

}  // namespace sanquan::alerts
