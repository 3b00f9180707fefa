// The rule `related`: a trade between a company and a large shareholder, or between two companies that have one in common. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "node/reports/alerts/inspection.h"

namespace sanquan::alerts {

class Relations {
  public:
    void transfer(Name company, Name seller, Name buyer, std::uint64_t basis_points);
    void inspect(Inspection& now) const;
    // `party`, those who hold more than `basis_points` of it, and the companies of which any of them holds as much.
    // Stakes are followed through several levels, nearest first.
    [[nodiscard]] std::vector<Name> group_of(Name party, std::uint64_t basis_points) const;
    void list_maps(RememberedMaps& all) { all.insert(all.end(), {&stakes_, &companies_}); }

  private:
    [[nodiscard]] std::uint64_t stake(Name company, Name holder) const;

    Remembered<Name, std::map<Name, std::uint64_t>> stakes_;  // basis points by company and holder
    Remembered<Name, std::set<Name>> companies_;              // by holder
};

}  // namespace sanquan::alerts
