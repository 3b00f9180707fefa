// Compares a trade with earlier ones of its kind and currency: the rules price-jump, price-outlier and concentration. Pure.
#pragma once

#include <deque>
#include <map>
#include <tuple>
#include <vector>

#include "node/reports/alerts/inspection.h"

namespace sanquan::alerts {

// The latest trades of a sector, with their median and each party's part of their value.
class Window {
  public:
    void add(const Trade& trade, std::size_t size_max);
    void find_outlier(Inspection& now) const;
    // `party` takes part in the trade that was added last.
    void find_concentration(Inspection& now, Name party) const;

    static auto fields(auto& self) {
        return std::tie(self.trades_, self.prices_, self.parts_, self.value_);
    }

  private:
    struct Part {
        Amount value;
        std::size_t trades = 0;

        static auto fields(auto& self) { return std::tie(self.value, self.trades); }
    };

    void drop_oldest();
    [[nodiscard]] bool has_enough(const Thresholds& limits) const;

    std::deque<Trade> trades_;
    std::vector<Amount> prices_;  // ascending
    std::map<Name, Part> parts_;
    Amount value_;
};

class Prices {
  public:
    void inspect(Inspection& now);
    void list_maps(RememberedMaps& all) { all.insert(all.end(), {&last_, &windows_}); }

  private:
    using Key = std::tuple<Name, Name, journal::Kind>;  // asset or sector, currency, kind

    Remembered<Key, Trade> last_;
    Remembered<Key, Window> windows_;
};

}  // namespace sanquan::alerts
