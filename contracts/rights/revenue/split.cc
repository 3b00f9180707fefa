#include "contracts/rights/revenue/split.h"

#include <algorithm>
#include <cstddef>

#include "contracts/core/explain.h"
#include "contracts/money/balances.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/revenue/dues.h"
#include "contracts/rights/revenue/minority.h"
#include "ledger/base/limits.h"

namespace sanquan::contracts {
namespace {

// This step is coprime to 10,000 and near its golden section, so a few turns already come close to
// the owners' shares.
constexpr std::uint64_t kTurnStep = 6'181;

Dues dues_in(const ReadView& view, const Context& context, const Earning& earning,
             const wire::AssetRecord& asset, std::vector<RoyaltySource> sources,
             DuesRounded rounded) {
    const bool owners_sell = earning.seller.empty();
    // If the owners charge their own fee for a use, they get a royalty on a reseller's fee only
    // when their grant states one.
    std::erase_if(sources, [&](const RoyaltySource& source) {
        const bool is_stated = source.terms && source.terms->stated();
        return !source.is_input && (owners_sell || (earning.owners_charge_too && !is_stated));
    });
    const bool sells_alone = owners_sell && asset.owners_size() == 1;
    return dues_of(view, context, asset, sources,
                   sells_alone ? asset.owners(0).organisation() : earning.seller, rounded);
}

bool pays_todays_owners(const Earning& earning, const std::vector<RoyaltySource>& sources,
                        const Dues& dues) {
    std::uint64_t sum = 0;
    for (const wire::SplitShare& share : earning.written) {
        const auto is_its_own = [&](const RoyaltySource& source) {
            return share_of(*source.record, share.organisation()) > 0;
        };
        if (share.part() == wire::OWNER && std::ranges::none_of(sources, is_its_own)) {
            return false;
        }
        sum += share.basis_points();
    }
    return sum == kBasisPointsWhole && !earning.seller.empty() &&
           require_dues_met(earning.written, dues, sources, earning.seller).passed();
}

Shares rounded_for_owners(const Earning& earning, const Dues& dues) {
    Shares shares = earning.written;
    for (const auto& [owner, due] : dues) {
        move_points(shares, earning.seller, owner,
                    due - std::min(due, owner_points(shares, owner)));
    }
    return shares;
}

// The owners come first. Tax and fees come out of what they leave, and the seller gets the rest.
Shares divided_anew(const ReadView& view, const Context& context, const Earning& earning,
                    const Dues& dues) {
    const std::vector<Portion> portions = portions_of(view, context, dues, earning.seller);
    std::uint32_t rest = portions.front().basis_points;
    Shares shares;
    for (const wire::SplitShare& share : earning.written) {
        if (is_fee(share)) {
            const std::uint32_t points = std::min(rest, share.basis_points());
            add_points(shares, share.part(), share.organisation(), points);
            rest -= points;
        }
    }
    add_points(shares, earning.seller.empty() ? wire::OWNER : wire::OPERATOR, earning.seller, rest);
    for (std::size_t i = 1; i < portions.size(); ++i) {
        add_points(shares, wire::OWNER, portions[i].payee, portions[i].basis_points);
    }
    return shares;
}

// Each owner gets its exact part, rounded down or up. The turn shifts who is rounded up.
std::vector<Amount> divide_in_turn(Amount sum, const std::vector<Portion>& owners,
                                   std::uint64_t turn) {
    Amount reached(turn % kBasisPointsWhole * kTurnStep % kBasisPointsWhole);
    std::vector<Amount> amounts;
    for (const Portion& owner : owners) {
        const Amount before = reached.divided_by(kBasisPointsWhole);
        reached = *reached.plus(*sum.times(owner.basis_points));
        amounts.push_back(*reached.divided_by(kBasisPointsWhole).minus(before));
    }
    return amounts;
}

std::vector<Amount> divide_among_owners(Amount sum, const wire::Split& split, std::uint64_t turn) {
    std::vector<Portion> owners;
    for (const wire::OwnershipShare& owner : split.owners()) {
        owners.push_back({owner.organisation(), owner.basis_points(), Portion::Kind::kOwner});
    }
    // Owners are not all rounded up in so small a sum. A minority could otherwise take most of it
    // by spreading its share among friends.
    if (sum < Amount(owners.size() * owners.size())) {
        return turn == 0 ? divide_price(sum, owners) : divide_in_turn(sum, owners, turn);
    }
    if (require_every_owner_paid(sum, owners).refused()) {
        std::ranges::max_element(owners, {}, &Portion::basis_points)->kind = Portion::Kind::kSeller;
    }
    return divide_price(sum, owners);
}

}  // namespace

wire::Split split_of(const ReadView& view, const Context& context, const Earning& earning) {
    return split_of(view, context, earning, royalty_sources_of(view, earning.asset, earning.grant));
}

wire::Split split_of(const ReadView& view, const Context& context, const Earning& earning,
                     const std::vector<RoyaltySource>& sources) {
    const auto asset = peek_asset(view, earning.asset);
    const Dues least = dues_in(view, context, earning, *asset, sources, DuesRounded::kDown);
    const Dues rounded = dues_in(view, context, earning, *asset, sources, DuesRounded::kUp);
    wire::Split split;
    split.set_seller(earning.seller);
    if (earning.seller.empty()) {
        *split.mutable_owners() = asset->owners();
    }
    *split.mutable_shares() =
        pays_todays_owners(earning, sources, least)
            ? rounded_for_owners(earning, rounded)
            : divided_anew(view, context, earning,
                           total_of(rounded) <= kBasisPointsWhole ? rounded : least);
    level_minorities(split, view, context, *asset, sources);
    return split;
}

Verdict check_earning(const ReadView& view, const Context& context, const Earning& earning,
                      const std::vector<RoyaltySource>& sources, Amount price) {
    const Dues dues = dues_in(view, context, earning, *peek_asset(view, earning.asset), sources,
                              DuesRounded::kDown);
    if (dues.size() > limits::kOwnersMax) {  // BOUND: balances that one payment writes
        return refuse(Code::kNoOwnerShare, {fact("other_owners", dues.size())},
                      {fact("at_most", limits::kOwnersMax)});
    }
    SANQUAN_TRY_PASS(require_payable(dues));
    const wire::Split split = split_of(view, context, earning, sources);
    return require_every_owner_paid(price, portions_in(split.shares(), split.seller()));
}

Earning passed_to_owners(const Earning& earning) {
    Earning passed{earning.asset};
    for (const wire::SplitShare& share : earning.written) {
        if (share.part() <= wire::EXCHANGE_FEE && share.organisation() != earning.seller) {
            *passed.written.Add() = share;
        }
    }
    return passed;
}

Parts divide(Amount price, const wire::Split& split, std::uint64_t turn) {
    Parts parts;
    parts.reserve(static_cast<std::size_t>(split.shares_size()) +
                  static_cast<std::size_t>(split.owners_size()));
    const auto add = [&](wire::SplitPart kind, const std::string& payee, Amount amount) {
        wire::SettlementPart& part = parts.emplace_back();
        part.set_part(kind);
        part.set_organisation(payee);
        part.set_amount(amount.encode());
    };
    auto share = split.shares().begin();
    for (const Amount amount : divide_price(price, portions_in(split.shares(), split.seller()))) {
        if (share->organisation().empty()) {
            auto owner = split.owners().begin();
            for (const Amount own : divide_among_owners(amount, split, turn)) {
                add(wire::OWNER, owner->organisation(), own);
                ++owner;
            }
        } else {
            add(share->part(), share->organisation(), amount);
        }
        ++share;
    }
    return parts;
}

PayoutParts by_payee(const Parts& parts) {
    PayoutParts sums;
    for (const wire::SettlementPart& part : parts) {
        Amount& sum = sums[part.organisation()];
        sum = *sum.plus(*Amount::decode(part.amount()));  // no more than the payer had
    }
    return sums;
}

std::vector<Fact> pay_parts(Overlay& overlay, const std::string& currency,
                            const PayoutParts& parts) {
    std::vector<Fact> facts;
    for (const auto& [payee, amount] : parts) {
        credit(overlay, payee, currency, amount);
        facts.push_back(fact("payee " + payee, currency + " " + amount.to_string()));
    }
    return facts;
}

}  // namespace sanquan::contracts
