#include "node/reports/deals/parts.h"

#include <algorithm>
#include <map>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/market/deposits/deposit_payouts.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/revenue/split.h"
#include "ledger/model/split_keys.h"
#include "node/reports/deals/advances.h"

namespace sanquan::deals {
namespace {

using accounting::Entry;
using contracts::or_blank;
using contracts::peek;
using Payees = std::vector<accounting::Part>;
using Weights = std::map<std::string, Sum>;  // basis points by asset

constexpr Sum kAllPoints = 10'000;

Sum total_weight(const Weights& weights) {
    Sum total = 0;
    for (const auto& [asset, weight] : weights) {
        total += weight;
    }
    return total;
}

// The last asset bears the rounding, so that no minor unit is lost.
Weights spread(Sum amount, Weights weights) {
    Sum left = total_weight(weights);
    for (auto& [asset, weight] : weights) {
        const Sum own = left == weight || left == 0 ? amount : amount * weight / left;
        left -= std::exchange(weight, own);
        amount -= own;
    }
    return weights;
}

// The signed split of a deal, and the grants behind it.
class Promises {
  public:
    Promises(const ReadView& state, const contracts::Context& now, const Deal& deal)
        : state_(state), now_(now), deal_(deal) {
        std::string grant;
        if (!deal.listing.empty()) {
            const auto listing =
                or_blank(peek<wire::ListingRecord>(state, keys::listing(deal.listing)));
            grant = listing->terms().grant();
            split_ = contracts::split_of_listing(state, deal.listing);
        } else if (!deal.order.empty()) {
            split_ = or_blank(peek<wire::OwnershipOrderRecord>(state, keys::order_sale(deal.order)))
                         ->split();
        } else if (!deal.grant.empty()) {
            grant = or_blank(peek<wire::GrantRecord>(state, keys::grant(deal.grant)))->parent();
        }
        owners_sell_ = grant.empty();
        if (!owners_sell_ || !deal.sources.empty()) {
            sources_ = contracts::royalty_sources_of(state, deal.asset, grant);
        }
    }

    [[nodiscard]] contracts::Parts divide(Sum amount) const {
        return split_.shares().empty()
                   ? contracts::Parts()
                   : contracts::divide(accounting::magnitude_of(amount), split_);
    }

    // Each payee's sum of `price` becomes `received`, in one part for each of its assets.
    [[nodiscard]] std::vector<Part> attribute(const Payees& payees, Sum price) const {
        std::vector<Part> sums;
        for (const accounting::Part& paid : payees) {
            merge_part(sums, {paid.payee, paid.entry, "", paid.amount});
        }
        std::vector<Part> parts;
        for (const Part& sum : sums) {
            const Weights weights =
                sum.role == Entry::kShare ? weights_of(sum.payee, payees) : Weights{{"", 0}};
            const Sum written = written_points(sum);
            const Weights points = written > 0 ? spread(written, weights) : weights;
            // The ledger rounds a share either way, and may round up for each source. That keeps the promise.
            const Sum excess = (sum.received * kAllPoints) - (price * total_weight(points));
            const bool is_kept =
                excess > -kAllPoints && excess < kAllPoints * static_cast<Sum>(points.size());
            for (const auto& [source, amount] : spread(sum.received, weights)) {
                // The seller, and whoever has no stated share, is promised what the others leave.
                const Sum promised = is_kept || points.at(source) == 0 || sum.payee == deal_.seller
                                         ? amount
                                         : price * points.at(source) / kAllPoints;
                parts.push_back({sum.payee, sum.role, source, amount,
                                 static_cast<std::uint64_t>(points.at(source)),
                                 std::max<Sum>(promised, 0)});
            }
        }
        return parts;
    }

  private:
    [[nodiscard]] Sum written_points(const Part& part) const {
        Sum points = 0;
        for (const wire::SplitShare& share : split_.shares()) {
            if (share.organisation() == part.payee &&
                accounting::entry_of_part(share.part()) == part.role) {
                points += share.basis_points();
            }
        }
        return points;
    }

    // The state has only today's owners. A payment that reached none of them was made to the owner who gave the grant.
    [[nodiscard]] Sum owned(const contracts::RoyaltySource& source, const std::string& payee,
                            const Payees& payees) const {
        const bool pays_owner = std::ranges::any_of(payees, [&](const accounting::Part& paid) {
            return paid.entry == Entry::kShare &&
                   contracts::share_of(*source.record, paid.payee) > 0;
        });
        return pays_owner ? contracts::share_of(*source.record, payee)
                          : kAllPoints * static_cast<Sum>(has_granted(source, payee));
    }

    [[nodiscard]] bool has_granted(const contracts::RoyaltySource& source,
                                   const std::string& payee) const {
        return !source.grant.empty() &&
               contracts::term_chain(state_, source.grant).back().record->grantor() == payee;
    }

    [[nodiscard]] Sum points_of(const contracts::RoyaltySource& source) const {
        if (source.terms) {
            return source.terms->owners_basis_points();
        }
        const auto sharers = std::ranges::count_if(
            sources_, [](const contracts::RoyaltySource& one) { return !one.terms; });
        return Sum{contracts::parameter(state_, now_, contracts::Parameter::kOwnersShareMin)} /
               std::max<Sum>(sharers, 1);
    }

    // As in contracts/rights/revenue/dues.h, stated shares add up, and the default share counts once.
    [[nodiscard]] Weights weights_of(const std::string& payee, const Payees& payees) const {
        Weights stated;
        Weights defaults;
        Sum best_default = 0;
        for (const contracts::RoyaltySource& source : sources_) {
            const Sum share = owned(source, payee, payees);
            if (share == 0 || (source.is_input && payee == deal_.seller)) {
                continue;
            }
            const bool is_default = source.terms && !source.terms->stated();
            Sum& best = (is_default ? defaults : stated)[source.asset];
            best = std::max(best, points_of(source) * share / kAllPoints);
            best_default = std::max(best_default, is_default ? best : 0);
        }
        const Sum excess = std::max<Sum>(best_default - total_weight(stated), 0);
        for (const auto& [asset, points] : spread(excess, defaults)) {
            stated[asset] += points;
        }
        return stated.empty() ? Weights{{former_asset(payee), 0}} : stated;
    }

    // Empty for an operator or a service provider, and where the records no longer tell.
    [[nodiscard]] std::string former_asset(const std::string& payee) const {
        for (const contracts::RoyaltySource& source : sources_) {
            if (payee != deal_.seller && has_granted(source, payee)) {
                return source.asset;
            }
        }
        const bool was_owner =
            deal_.sources.empty() && contracts::owner_points(split_.shares(), payee) > 0;
        return owners_sell_ || was_owner ? deal_.asset : "";
    }

    const ReadView& state_;
    const contracts::Context& now_;
    const Deal& deal_;
    wire::Split split_;
    std::vector<contracts::RoyaltySource> sources_;
    bool owners_sell_ = false;
};

Sum sum_in(const wire::SettlementPart& part) {
    return accounting::sum_of(*Amount::decode(part.amount()));
}

Payees payees_of(const contracts::Parts& parts) {
    Payees payees;
    for (const wire::SettlementPart& part : parts) {
        payees.push_back(
            {part.organisation(), accounting::entry_of_part(part.part()), sum_in(part)});
    }
    return payees;
}

// What each payee still gets if the whole rest is earned. The rules know who owned a series in which period.
Payees payees_of_rest(const ReadView& state, const contracts::Context& now, const Deal& deal,
                      const wire::DepositRecord& deposit) {
    Sum rest = accounting::sum_of(contracts::rest_of_deposit(deposit));
    const Sum drawn = accounting::sum_of(*Amount::decode(deposit.drawn().amount()));
    Payees payees = payees_of(contracts::parts_of_deposit(
        state, now, *peek<wire::OrderRecord>(state, keys::order(deal.order)),
        accounting::magnitude_of(drawn + rest)));
    int index = 0;
    for (accounting::Part& payee : payees) {
        const Sum had = index < deposit.paid_size() ? sum_in(deposit.paid(index)) : 0;
        payee.amount = std::clamp<Sum>(payee.amount - had, 0, rest);
        rest -= payee.amount;
        ++index;
    }
    return payees;
}

}  // namespace

bool is_same_part(const Part& one, const Part& other) {
    return one.payee == other.payee && one.role == other.role && one.source == other.source;
}

void merge_part(std::vector<Part>& parts, const Part& more) {
    const auto same =
        std::ranges::find_if(parts, [&](const Part& part) { return is_same_part(part, more); });
    if (same == parts.end()) {
        parts.push_back(more);
        return;
    }
    same->received += more.received;
    same->promised += more.promised;
    same->held += more.held;
}

std::vector<Part> parts_paid(const ReadView& state, const contracts::Context& now, const Deal& deal,
                             const accounting::Payment& payment) {
    Payees payees = payment.parts;
    Sum rest = payment.gross;
    for (const accounting::Part& part : payees) {
        rest -= part.amount;
    }
    if (rest != 0) {
        payees.push_back({payment.seller, Entry::kShare, rest});
    }
    return payees.empty() ? std::vector<Part>()
                          : Promises(state, now, deal).attribute(payees, payment.gross);
}

std::vector<Part> parts_unpaid(const ReadView& state, const contracts::Context& now,
                               const Deal& deal) {
    Sums cash;
    for (const Step& step : deal.steps) {
        cash.add(step.is_too_large ? Sums() : in_cash(step));
    }
    const Sum held = cash.held;
    const Sum lapsed = std::min(cash.returned - cash.refunded, deal.agreed - cash.gross - held);
    std::vector<Part> parts;
    if (held <= 0 && lapsed <= 0) {
        return parts;
    }
    const Promises promises(state, now, deal);
    if (held > 0) {
        const auto deposit = contracts::find_deposit(state, deal.order);
        const bool is_rest =
            deposit && accounting::sum_of(contracts::rest_of_deposit(*deposit)) == held;
        parts = promises.attribute(
            is_rest ? payees_of_rest(state, now, deal, *deposit) : payees_of(promises.divide(held)),
            held);
        for (Part& part : parts) {
            part.held = part.promised = std::exchange(part.received, 0);
        }
    }
    if (lapsed > 0) {
        for (Part part : promises.attribute(payees_of(promises.divide(lapsed)), lapsed)) {
            part.received = 0;
            merge_part(parts, part);
        }
    }
    return parts;
}

}  // namespace sanquan::deals
