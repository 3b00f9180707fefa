// Finds an asset or a party that trades heavily after a long silence: the rule dormant. Pure.
#pragma once

#include <tuple>

#include "node/reports/alerts/inspection.h"

namespace sanquan::alerts {

class Dormancy {
  public:
    void inspect(Inspection& now);
    void list_maps(RememberedMaps& all) { all.push_back(&activities_); }

  private:
    struct Activity {
        Trade last;
        TimeMs woke = {};
        Trades burst = {};  // after waking: the trade before the silence, then the latest ones

        static auto fields(auto& self) { return std::tie(self.last, self.woke, self.burst); }
    };

    void follow(Inspection& now, Name subject, Name party);

    Remembered<Name, Activity> activities_;
};

}  // namespace sanquan::alerts
