// Finds assets and money that come back: the rules return, to-and-fro, mutual and circle. Pure.
#pragma once

#include <utility>

#include "node/reports/alerts/customers.h"
#include "node/reports/alerts/inspection.h"

namespace sanquan::alerts {

class RoundTrips {
  public:
    void inspect(Inspection& now, const Relations& relations);
    // Drops the trades that are too old to be part of a pattern.
    void forget(const Inspection& now);
    void list_maps(RememberedMaps& all) {
        all.insert(all.end(), {&by_asset_, &by_seller_, &by_pair_, &suspicious_});
        customers_.list_maps(all);
    }

  private:
    // Each returns the trades of the round trip that the newest one closes, or none.
    [[nodiscard]] Trades find_mutual(const Inspection& now) const;
    [[nodiscard]] Trades find_circle(const Inspection& now) const;
    void report(Inspection& now, Rule rule, Trades round, const Relations& relations);

    Remembered<Name, Trades> by_asset_;  // sales of ownership
    Remembered<Name, Trades> by_seller_;
    Remembered<std::pair<Name, Name>, Trade> by_pair_;  // the last from seller to buyer
    Customers customers_;
    Reported suspicious_;  // like Inspection::reported, without the routine round trips
};

}  // namespace sanquan::alerts
