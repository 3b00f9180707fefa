#include "node/reports/alerts/relations.h"

#include <algorithm>

namespace sanquan::alerts {

void Relations::transfer(Name company, Name seller, Name buyer, std::uint64_t basis_points) {
    auto& holders = stakes_[company];
    holders[buyer] += basis_points;
    // No row shows the shares that a company begins with.
    if (holders[seller] > basis_points) {
        holders[seller] -= basis_points;
    } else {
        holders.erase(seller);
    }
}

std::uint64_t Relations::stake(Name company, Name holder) const {
    const auto holders = stakes_.find(company);
    return holders != stakes_.end() && holders->second.contains(holder) ? holders->second.at(holder)
                                                                        : 0;
}

void Relations::inspect(Inspection& now) const {
    const auto [one, other] = std::minmax(now.trade.seller, now.trade.buyer);
    std::uint64_t tie = std::max(stake(one, other), stake(other, one));
    if (const auto holders = stakes_.find(one); holders != stakes_.end()) {
        for (const auto& [holder, basis_points] : holders->second) {
            tie = std::max(tie, std::min(basis_points, stake(other, holder)));
        }
    }
    if (one != other && tie > now.limits.related && now.claim(Rule::kRelated, one, other)) {
        now.findings.push_back({Rule::kRelated, &Thresholds::related, {now.trade}, tie});
    }
}

}  // namespace sanquan::alerts
