// Finds assets and money that come back: the rules return, to-and-fro, mutual and circle. Pure.
#pragma once

#include <map>
#include <utility>

#include "node/reports/alerts/inspection.h"

namespace sanquan::alerts {

class RoundTrips {
  public:
    void inspect(Inspection& now);
    // Drops the trades that are too old to be part of a pattern.
    void forget(const Inspection& now);

  private:
    void find_mutual(Inspection& now) const;
    void find_circle(Inspection& now) const;

    std::map<Name, Trades> by_asset_;  // sales of ownership
    std::map<Name, Trades> by_seller_;
    std::map<std::pair<Name, Name>, Trade> by_pair_;  // the last from seller to buyer
};

}  // namespace sanquan::alerts
