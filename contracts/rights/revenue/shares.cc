#include "contracts/rights/revenue/shares.h"

#include <algorithm>

#include "ledger/base/amount.h"

namespace sanquan::contracts {

std::uint64_t points_of(const Shares& shares, const std::string& payee) {
    std::uint64_t points = 0;
    for (const wire::SplitShare& share : shares) {
        points += share.organisation() == payee ? share.basis_points() : 0;
    }
    return points;
}

std::uint64_t owner_points(const Shares& shares, const std::string& payee) {
    for (const wire::SplitShare& share : shares) {
        if (share.part() == wire::OWNER && share.organisation() == payee) {
            return share.basis_points();
        }
    }
    return 0;
}

void add_points(Shares& shares, wire::SplitPart part, const std::string& payee,
                std::uint64_t points) {
    const auto known = std::ranges::find_if(shares, [&](const wire::SplitShare& one) {
        return one.part() == part && one.organisation() == payee;
    });
    wire::SplitShare& share = known == shares.end() ? *shares.Add() : *known;
    share.set_part(part);
    share.set_organisation(payee);
    share.set_basis_points(share.basis_points() + static_cast<std::uint32_t>(points));
}

std::uint64_t move_points(Shares& shares, const std::string& giver, const std::string& owner,
                          std::uint64_t points) {
    std::uint64_t moved = 0;
    for (wire::SplitShare& share : shares) {
        if (share.organisation() == giver) {
            const auto taken =
                std::min(share.basis_points(), static_cast<std::uint32_t>(points - moved));
            share.set_basis_points(share.basis_points() - taken);
            moved += taken;
        }
    }
    if (moved > 0) {
        add_points(shares, wire::OWNER, owner, moved);
    }
    return moved;
}

void spread_among_owners(wire::Split& split) {
    if (split.owners().empty()) {
        return;
    }
    Shares& shares = *split.mutable_shares();
    const std::uint64_t together = points_of(shares, "");
    shares.erase(std::ranges::find(shares, std::string(), &wire::SplitShare::organisation));
    split.set_seller(
        std::ranges::max_element(split.owners(), {}, &wire::OwnershipShare::basis_points)
            ->organisation());
    std::uint64_t left = together;
    for (const wire::OwnershipShare& owner : split.owners()) {
        if (owner.organisation() != split.seller()) {
            const std::uint64_t points =
                std::min(left, ((together * owner.basis_points()) + kBasisPointsWhole - 1) /
                                   kBasisPointsWhole);
            add_points(shares, wire::OWNER, owner.organisation(), points);
            left -= points;
        }
    }
    add_points(shares, wire::OWNER, split.seller(), left);
    split.clear_owners();
}

std::vector<Portion> portions_in(const Shares& shares, const std::string& seller) {
    std::vector<Portion> portions;
    portions.reserve(static_cast<std::size_t>(shares.size()));
    for (const wire::SplitShare& share : shares) {
        auto kind = Portion::Kind::kFee;
        if (share.organisation() == seller) {
            kind = Portion::Kind::kSeller;
        } else if (share.part() == wire::OWNER && share.basis_points() > 0) {
            kind = Portion::Kind::kOwner;
        }
        portions.push_back({share.organisation(), share.basis_points(), kind});
    }
    return portions;
}

}  // namespace sanquan::contracts
