// The rule `related`: a trade between a company and a large shareholder, or between two companies that have one in common. Pure.
#pragma once

#include <cstdint>
#include <map>

#include "node/reports/alerts/inspection.h"

namespace sanquan::alerts {

class Relations {
  public:
    void transfer(Name company, Name seller, Name buyer, std::uint64_t basis_points);
    void inspect(Inspection& now) const;

  private:
    [[nodiscard]] std::uint64_t stake(Name company, Name holder) const;

    std::map<Name, std::map<Name, std::uint64_t>> stakes_;  // basis points by company and holder
};

}  // namespace sanquan::alerts
