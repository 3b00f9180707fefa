#include "node/reports/alerts/relations.h"

#include <algorithm>

namespace sanquan::alerts {

void Relations::transfer(Name company, Name seller, Name buyer, std::uint64_t basis_points) {
    auto& holders = stakes_[company];
    holders[buyer] += basis_points;
    companies_[buyer].insert(company);
    // No row shows the shares that a company begins with.
    if (holders[seller] > basis_points) {
        holders[seller] -= basis_points;
    } else {
        holders.erase(seller);
        companies_[seller].erase(company);
    }
}

std::uint64_t Relations::stake(Name company, Name holder) const {
    const auto* holders = stakes_.find(company);
    return holders != nullptr && holders->contains(holder) ? holders->at(holder) : 0;
}

std::vector<Name> Relations::group_of(Name party, std::uint64_t basis_points) const {
    // BOUND: stakes looked at for one trade.
    constexpr std::size_t kStakesMax = 1'024;
    std::size_t looked_at = 0;
    std::vector<Name> group{party};
    const auto join = [&](Name member, std::uint64_t held) {
        if (held > basis_points && std::ranges::find(group, member) == group.end()) {
            group.push_back(member);
        }
        return ++looked_at < kStakesMax;
    };
    for (std::size_t next = 0; next < group.size(); ++next) {
        if (const auto* holders = stakes_.find(group[next]); holders != nullptr) {
            for (const auto& [holder, held] : *holders) {
                if (!join(holder, held)) {
                    return group;
                }
            }
        }
    }
    for (std::size_t next = 0; next < group.size(); ++next) {
        const Name holder = group[next];
        if (const auto* companies = companies_.find(holder); companies != nullptr) {
            for (const Name company : *companies) {
                if (!join(company, stake(company, holder))) {
                    return group;
                }
            }
        }
    }
    return group;
}

void Relations::inspect(Inspection& now) const {
    const auto [one, other] = std::minmax(now.trade.seller, now.trade.buyer);
    std::uint64_t tie = std::max(stake(one, other), stake(other, one));
    if (const auto* holders = stakes_.find(one); holders != nullptr) {
        for (const auto& [holder, basis_points] : *holders) {
            tie = std::max(tie, std::min(basis_points, stake(other, holder)));
        }
    }
    if (one != other && tie > now.limits.related && now.claim(Rule::kRelated, one, other)) {
        now.findings.push_back({Rule::kRelated, &Thresholds::related, {now.trade}, tie});
    }
}

}  // namespace sanquan::alerts
