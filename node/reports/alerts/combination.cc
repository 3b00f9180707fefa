#include "node/reports/alerts/combination.h"

#include <algorithm>
#include <set>

namespace sanquan::alerts {

void Combination::inspect(Inspection& now, const Relations& relations, Name scope,
                          Threshold limit) {
    const Trade& trade = now.trade;
    const std::uint64_t most = now.limits.*limit;
    Trades& own = collected_[{trade.buyer, scope}];
    std::erase_if(own, [&](const Trade& one) { return one.asset == trade.asset; });
    own.push_back(trade);
    if (own.size() > most + 1) {
        own.erase(own.begin(), own.end() - static_cast<std::ptrdiff_t>(most + 1));
    }
    if (now.has_claimed(Rule::kCombination, trade.buyer, scope)) {
        return;
    }

    Trades found{trade};
    std::set<Name> assets{trade.asset};
    for (const Name member : relations.group_of(trade.buyer, now.limits.related)) {
        const auto* list = collected_.find({member, scope});
        if (list == nullptr) {
            continue;
        }
        for (const Trade& one : *list) {
            if (found.size() <= most && now.age_ms(one.time) <= now.limits.combination_ms &&
                assets.insert(one.asset).second) {
                found.push_back(one);
            }
        }
    }
    if (found.size() > most && now.claim(Rule::kCombination, trade.buyer, scope)) {
        std::ranges::sort(found, {}, &Trade::place);
        now.findings.push_back({Rule::kCombination, limit, found, found.size(), trade.buyer});
    }
}

}  // namespace sanquan::alerts
