#include "contracts/money/portions.h"

#include <optional>

#include "contracts/core/explain.h"

namespace sanquan::contracts {
namespace {

// The part that gives up one minor unit for the owner at `owner`.
std::optional<std::size_t> find_donor(Amount price, const std::vector<Portion>& portions,
                                      const std::vector<Amount>& parts, std::size_t owner) {
    std::optional<std::size_t> donor;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (portions[i].kind == Portion::Kind::kSeller && !parts[i].is_zero()) {
            return i;
        }
        const Amount rounded_down =
            *price.minus(price.share_rounded_up(kBasisPointsWhole - portions[i].basis_points));
        const bool yields = portions[i].kind == Portion::Kind::kFee ||
                            (parts[owner].is_zero() && parts[i] > Amount(1));
        if (!donor && yields && parts[i] > rounded_down) {
            donor = i;
        }
    }
    return donor;
}

}  // namespace

std::vector<Amount> divide_price(Amount price, const std::vector<Portion>& portions) {
    std::vector<std::uint32_t> shares;
    shares.reserve(portions.size());
    for (const Portion& portion : portions) {
        shares.push_back(portion.basis_points);
    }
    auto nearest = split_by_basis_points(price, shares);
    SANQUAN_ASSERT(nearest.has_value());
    std::vector<Amount> parts = std::move(*nearest);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (portions[i].kind != Portion::Kind::kOwner ||
            parts[i] == price.share_rounded_up(shares[i])) {
            continue;
        }
        if (const auto donor = find_donor(price, portions, parts, i)) {
            parts[*donor] = *parts[*donor].minus(Amount(1));
            parts[i] = *parts[i].plus(Amount(1));
        }
    }
    return parts;
}

Verdict require_every_owner_paid(Amount price, const std::vector<Portion>& portions) {
    const auto parts = divide_price(price, portions);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (portions[i].kind == Portion::Kind::kOwner && parts[i].is_zero() && !price.is_zero()) {
            const std::uint64_t share = portions[i].basis_points;
            return refuse(Code::kShareRoundedAway,
                          {fact("owner", portions[i].payee), fact("price", price)},
                          {fact("at_least", (kBasisPointsWhole + share - 1) / share)});
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts
