#include "node/reports/alerts/deal_patterns.h"

#include <algorithm>

namespace sanquan::alerts {
namespace {

// BOUND: of each list, which keeps the work per row constant.
constexpr std::size_t kNotedDealsMax = 256;

// docs/reference/deal-alerts.md states these figures, and the honest business that each lets pass.
constexpr std::uint32_t kFullRefundPoints = 9'000;
constexpr std::uint32_t kDeepDiscountPoints = 2'000;
constexpr std::size_t kRefundsToOneGroup = 3;
constexpr std::size_t kRefundsToAnybody = 5;
constexpr std::size_t kRelayTrials = 3;
constexpr std::uint64_t kRelaySlackParts = 5;  // a fifth of the trial's term
constexpr std::size_t kStuckRepeats = 3;

void note_deal(NotedDeals& deals, const NotedDeal& deal) {
    if (deals.size() == kNotedDealsMax) {
        deals.erase(deals.begin());
    }
    deals.push_back(deal);
}

void drop_order(NotedDeals& deals, const std::string& order) {
    std::erase_if(deals, [&](const NotedDeal& one) { return one.order == order; });
}

// The period of a trial begins at its end.
bool still_counts(const Inspection& now, const NotedDeal& deal) {
    const std::uint64_t age_ms = now.age_ms(deal.trade.time);
    return age_ms - std::min(age_ms, deal.term_ms) <= now.limits.period_ms;
}

// No `buyers` stands for all.
Trades recent_deals(const Inspection& now, const NotedDeals& deals,
                    const std::vector<Name>& buyers) {
    Trades found;
    for (const NotedDeal& one : deals) {
        if (still_counts(now, one) &&
            (buyers.empty() || std::ranges::find(buyers, one.trade.buyer) != buyers.end())) {
            found.push_back(one.trade);
        }
    }
    return found;
}

Amount total_price(const Trades& trades) {
    Amount total;
    for (const Trade& trade : trades) {
        total = total.plus(trade.price).value_or(std::max(total, trade.price));
    }
    return total;
}

void find_discount(Inspection& now, const DealFacts& facts) {
    if (facts.agreed < facts.listed.share_rounded_up(kDeepDiscountPoints) &&
        now.claim(Rule::kDeepDiscount, now.trade.asset, now.trade.buyer)) {
        now.findings.push_back({.rule = Rule::kDeepDiscount,
                                .threshold = nullptr,
                                .trades = {now.trade},
                                .count = 1,
                                .compared = facts.listed});
    }
}

// Returns whether the buyer's group has had another trial, reported now or before.
bool find_related_trials(Inspection& now, const NotedDeals& trials, const Relations& relations) {
    const std::vector<Name> group = relations.group_of(now.trade.buyer, now.limits.related);
    const Trades taken = recent_deals(now, trials, group);
    if (taken.size() < 2) {
        return false;
    }
    if (now.claim(Rule::kRelatedTrials, now.trade.asset, std::ranges::min(group))) {
        now.findings.push_back({Rule::kRelatedTrials, &Thresholds::related, taken, taken.size()});
    }
    return true;
}

}  // namespace

void DealPatterns::inspect(Inspection& now, const std::string& order, const DealFacts& facts,
                           const Relations& relations) {
    const Trade& trade = now.trade;
    const Shop shop{trade.seller, trade.sector, trade.currency};
    NotedDeal deal{.trade = trade, .order = order, .is_renewal = facts.is_renewal};
    switch (facts.event) {
        case DealFacts::Event::kNone:
            break;
        case DealFacts::Event::kOrder:
            find_discount(now, facts);
            if (facts.underpayment) {
                find_underpayment(now, *facts.underpayment);
            }
            if (!facts.agreed.is_zero()) {
                payers_.put(trade.buyer, true);
                note_deal(orders_[shop], deal);
                if (facts.is_deposit) {
                    find_swap(now, deal);
                }
            }
            break;
        case DealFacts::Event::kTrial:
            deal.term_ms = facts.term_ms;
            note_deal(trials_[trade.asset], deal);
            if (!find_related_trials(now, trials_[trade.asset], relations)) {
                find_relay(now, trials_[trade.asset]);
            }
            break;
        case DealFacts::Event::kCancellation:
            drop_order(orders_[shop], order);
            drop_order(deposits_[{trade.seller, trade.buyer}], order);
            drop_order(trials_[trade.asset], order);
            break;
        case DealFacts::Event::kRefund:
            if (facts.refunded >= facts.agreed.share_rounded_up(kFullRefundPoints)) {
                deal.trade.price = facts.refunded;
                drop_order(refunds_[shop], order);  // a refund in instalments counts once
                note_deal(refunds_[shop], deal);
                find_refunds(now, shop, relations);
            }
            break;
        case DealFacts::Event::kFreshEdition:
            repeats_.erase(trade.asset);
            break;
        case DealFacts::Event::kRepeatedEdition:
            find_stuck_series(now, facts.owner);
            break;
    }
}

// Firms often need each other's data. Only payments that cancel out make turnover from nothing.
void DealPatterns::find_swap(Inspection& now, const NotedDeal& deal) {
    const Trade& trade = now.trade;
    const auto [first, second] = std::minmax(trade.seller, trade.buyer);
    const auto spread = static_cast<std::uint32_t>(now.limits.circle_spread);
    for (const NotedDeal& back : deposits_[{trade.buyer, trade.seller}]) {
        const auto [low, high] = std::minmax(trade.price, back.trade.price);
        if (still_counts(now, back) && back.trade.currency == trade.currency &&
            *high.minus(low) <= high.share_rounded_up(spread) &&
            !(deal.is_renewal && back.is_renewal) && now.claim(Rule::kSwap, first, second)) {
            now.findings.push_back(
                {Rule::kSwap, &Thresholds::circle_spread, {back.trade, trade}, 2});
        }
    }
    note_deal(deposits_[{trade.seller, trade.buyer}], deal);
}

// The owners may have meant to lower their terms, so one look at each grant is enough.
void DealPatterns::find_underpayment(Inspection& now, const Underpayment& lack) {
    if (!underpaying_grants_.contains(lack.grant)) {
        underpaying_grants_.put(lack.grant, true);
        now.findings.push_back({Rule::kUnderpaidOwner,
                                nullptr,
                                {now.trade},
                                1,
                                /*party=*/0,
                                lack.given,
                                lack.asked,
                                lack.owner});
    }
}

// A busy seller refunds often, so the refunds must also be most of the business in question.
void DealPatterns::find_refunds(Inspection& now, const Shop& shop, const Relations& relations) {
    const Trade& trade = now.trade;
    const auto report = [&](const std::vector<Name>& buyers, std::size_t least) {
        const Trades refunds = recent_deals(now, refunds_[shop], buyers);
        const Amount returned = total_price(refunds);
        const Amount ordered = total_price(recent_deals(now, orders_[shop], buyers));
        if (refunds.size() < least || returned <= ordered.minus(returned).value_or(Amount())) {
            return false;
        }
        if (now.claim(Rule::kRefunded, trade.seller,
                      buyers.empty() ? trade.sector : std::ranges::min(buyers))) {
            now.findings.push_back({Rule::kRefunded, &Thresholds::period_ms, refunds,
                                    refunds.size(), /*party=*/0, returned, ordered});
        }
        return true;
    };
    if (!report(relations.group_of(trade.buyer, now.limits.related), kRefundsToOneGroup)) {
        report({}, kRefundsToAnybody);
    }
}

// Shells need not record who owns them, but they take turns, and they buy nothing.
void DealPatterns::find_relay(Inspection& now, const NotedDeals& trials) const {
    if (payers_.contains(now.trade.buyer)) {
        return;
    }
    Trades relay{now.trade};
    for (auto one = trials.rbegin() + 1; one != trials.rend(); ++one) {
        if (payers_.contains(one->trade.buyer)) {
            continue;
        }
        const std::uint64_t gap_ms = relay.back().time.value - one->trade.time.value;
        const auto [shorter, longer] = std::minmax(gap_ms, one->term_ms);
        if (longer - shorter > one->term_ms / kRelaySlackParts) {
            break;
        }
        relay.push_back(one->trade);
    }
    if (relay.size() >= kRelayTrials && now.claim(Rule::kTrialRelay, now.trade.asset, 0)) {
        std::ranges::reverse(relay);
        now.findings.push_back({Rule::kTrialRelay, nullptr, relay, relay.size()});
    }
}

void DealPatterns::find_stuck_series(Inspection& now, const std::string& owner) {
    Trades& repeats = repeats_[now.trade.asset];
    if (repeats.size() == kStuckRepeats) {
        return;
    }
    repeats.push_back(now.trade);
    if (repeats.size() == kStuckRepeats) {
        now.findings.push_back({.rule = Rule::kStuckSeries,
                                .threshold = nullptr,
                                .trades = repeats,
                                .count = repeats.size(),
                                .owner = owner});
    }
}

void DealPatterns::forget(const Inspection& now) {
    const auto is_stale = [&](const auto& entry) {
        return std::ranges::none_of(entry,
                                    [&](const NotedDeal& one) { return still_counts(now, one); });
    };
    orders_.erase_if(is_stale);
    refunds_.erase_if(is_stale);
    deposits_.erase_if(is_stale);
    trials_.erase_if(is_stale);
}

}  // namespace sanquan::alerts
