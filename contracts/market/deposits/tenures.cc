#include "contracts/market/deposits/tenures.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/editions/succession.h"

namespace sanquan::contracts {
namespace {

// SECURITY: caps the service fees that new owners inherit. A seller could otherwise route most of
// the price to a friend as a fee, and leave them to deliver for nothing.
constexpr std::uint32_t kInheritedServiceFeesMax = 1'000;

// The owners take the seller's place, and pay the listing's tax and fees to everybody else.
wire::Split split_of_heirs(const wire::Split& listed, const wire::SeriesHandover& handover) {
    wire::Split split = handover.split();
    Shares& shares = *split.mutable_shares();
    std::uint32_t for_services = kInheritedServiceFeesMax;
    for (const wire::SplitShare& fee : listed.shares()) {
        const auto rest =
            std::ranges::find(shares, split.seller(), &wire::SplitShare::organisation);
        if (!is_fee(fee) || fee.organisation() == listed.seller() || rest == shares.end()) {
            continue;
        }
        std::uint32_t points = std::min(fee.basis_points(), rest->basis_points());
        if (fee.part() == wire::SERVICE_FEE) {
            points = std::min(points, for_services);
            for_services -= points;
        }
        rest->set_basis_points(rest->basis_points() - points);
        add_points(shares, fee.part(), fee.organisation(), points);
    }
    return split;
}

// The operator stays, so only the owners' part follows the shares. What a seller gets for a source remains its own.
void pass_owners_part(wire::Split& split, const wire::SeriesHandover& handover) {
    std::map<std::string, std::uint64_t> gains;
    for (const wire::OwnershipShare& owner : handover.split().owners()) {
        gains[owner.organisation()] = owner.basis_points();
    }
    std::uint64_t sold = 0;
    std::uint64_t freed = 0;
    for (const wire::OwnershipShare& owner : handover.before()) {
        const std::string& id = owner.organisation();
        const std::uint64_t kept = std::min<std::uint64_t>(gains[id], owner.basis_points());
        gains[id] -= kept;
        sold += owner.basis_points() - kept;
        for (wire::SplitShare& share : *split.mutable_shares()) {
            const std::uint64_t points = share.basis_points();
            if (share.part() == wire::OWNER && share.organisation() == id) {
                const std::uint64_t for_asset =
                    points - std::min(points, owner_points(handover.split().shares(), id));
                const std::uint64_t passed =
                    for_asset * (owner.basis_points() - kept) / owner.basis_points();
                share.set_basis_points(static_cast<std::uint32_t>(points - passed));
                freed += passed;
            }
        }
    }
    for (const auto& [owner, gain] : gains) {
        if (gain > 0 && sold > 0) {
            const std::uint64_t points = freed * gain / sold;
            add_points(*split.mutable_shares(), wire::OWNER, owner, points);
            freed -= points;
            sold -= gain;
        }
    }
}

void merge_parts(Parts& sums, const Parts& parts) {
    for (const wire::SettlementPart& part : parts) {
        const auto known = std::ranges::find_if(sums, [&](const wire::SettlementPart& sum) {
            return sum.part() == part.part() && sum.organisation() == part.organisation();
        });
        if (known == sums.end()) {
            sums.push_back(part);
        } else {
            known->set_amount(
                Amount::decode(known->amount())->plus(*Amount::decode(part.amount()))->encode());
        }
    }
}

}  // namespace

Parts parts_of_deposit(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                       Amount total) {
    const auto handovers = context.has(Change::kSubscribersFollowSeries)
                               ? handovers_of(view, order)
                               : std::vector<OrderHandover>();
    const auto reached_at = [&](std::size_t next) {
        return next == handovers.size()
                   ? total
                   : std::min(total, earned_before(view, context, order,
                                                   TimeMs{handovers[next].record.time_ms()}));
    };
    Amount divided = reached_at(0);
    Parts parts = parts_of_order(view, context, order, divided);
    const auto deposit = or_blank(find_deposit(view, order.id()));
    while (std::ssize(parts) < deposit->paid_size()) {
        parts.emplace_back(deposit->paid(static_cast<int>(parts.size()))).clear_amount();
    }
    if (handovers.empty()) {
        return parts;
    }
    const wire::Split listed = split_of_listing(view, order.listing());
    wire::Split split = listed;
    for (std::size_t i = 0; i < handovers.size(); ++i) {
        if (handovers[i].has_seller_left) {
            split = split_of_heirs(listed, handovers[i].record);
        } else {
            pass_owners_part(split, handovers[i].record);
        }
        const Amount end = std::max(divided, reached_at(i + 1));
        merge_parts(parts, divide(*end.minus(divided), split));
        divided = end;
    }
    return parts;
}

}  // namespace sanquan::contracts
