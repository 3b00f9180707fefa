#include "node/reports/alerts/dormancy.h"

#include <algorithm>
#include <utility>

namespace sanquan::alerts {

void Dormancy::inspect(Inspection& now) {
    const Trade& trade = now.trade;
    follow(now, trade.asset, 0);
    follow(now, trade.seller, trade.seller);
    if (trade.buyer != trade.seller) {
        follow(now, trade.buyer, trade.buyer);
    }
}

void Dormancy::follow(Inspection& now, Name subject, Name party) {
    if (subject == 0) {
        return;
    }
    auto& [last, woke, burst] = activities_.find_or_add(subject, Activity{now.trade});
    // The watch lasts a whole period, so that one small trade ahead of the burst does not hide it.
    if (now.age_ms(last.time) >= now.limits.dormant_ms) {
        woke = now.trade.time;
        burst.assign(1, last);
    } else if (now.age_ms(woke) > std::max(now.limits.period_ms, now.limits.busy_ms)) {
        burst = Trades();
    }
    last = now.trade;
    if (burst.empty()) {
        return;
    }
    burst.push_back(now.trade);
    while (now.age_ms(burst[1].time) > now.limits.busy_ms) {
        burst.erase(burst.begin() + 1);
    }
    if (const std::size_t count = burst.size() - 1; count >= now.limits.busy_trades) {
        now.findings.push_back(
            {Rule::kDormant, &Thresholds::dormant_ms, std::exchange(burst, {}), count, party});
    }
}

}  // namespace sanquan::alerts
