// Hides what a reader may not see of a deal (docs/reference/deals.md). Only this folder calls it. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "node/reports/deals/deal.h"
#include "node/reports/source.h"

namespace sanquan::deals {

class DealVisibility {
  public:
    explicit DealVisibility(const reports::Source& source) : source_(source) {}

    // For the result of deal_of. It returns false if the reader sees nothing. A mere payee gets the step as a deal of
    // its own, because it may not learn which payments belong together.
    bool admit(Deal& deal);
    // For an admitted deal, with any number of steps.
    void hide(Deal& deal);

  private:
    enum class Level : std::uint8_t { kPayee, kSource, kOrder, kSeller, kWhole };

    Level level_of(const Deal& deal);
    bool oversees(const std::string& asset);

    const reports::Source& source_;
    std::map<std::string, bool> assets_;
};

}  // namespace sanquan::deals
