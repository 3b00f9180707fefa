// Finds an asset or a party that trades heavily after a long silence: the rule dormant. Pure.
#pragma once

#include <map>

#include "node/reports/alerts/inspection.h"

namespace sanquan::alerts {

class Dormancy {
  public:
    void inspect(Inspection& now);

  private:
    struct Activity {
        Trade last;
        TimeMs woke = {};
        Trades burst = {};  // after waking: the trade before the silence, then the latest ones
    };

    void follow(Inspection& now, Name subject, Name party);

    std::map<Name, Activity> activities_;
};

}  // namespace sanquan::alerts
