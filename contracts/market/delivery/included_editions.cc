#include "contracts/market/delivery/included_editions.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

#include "contracts/assets/edition_log.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/earlier_rules/market/before_6_repeat.h"
#include "contracts/market/deposits/account.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/holding.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/earlier_content.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/editions/repeats.h"

namespace sanquan::contracts {
namespace {

// BOUND: the renewals that one question follows back.
constexpr std::size_t kRenewalsBackMax = 1024;

// The original of the edition that the order delivers. An order from before the first record delivers edition 1.
std::uint32_t ordered_original(const ReadView& view, const Context& now,
                               const wire::OrderRecord& order) {
    std::uint32_t number = ordered_edition(view, order);
    if (number == 0) {
        const auto asset = peek_existing<tables::Asset>(view, order.asset());
        const Bytes content =
            order.delivered().empty() ? ordered_content(view, order, *asset) : order.delivered();
        number = delivered_edition(view, now, order, content);
        number = number == 0 && content == asset->content() ? 1 : number;
        if (now.has(Change::kOrdersHaveAccounts) &&
            !now.has(Change::kCorrectionsServeRegainedTime) &&
            repeats_first_edition_before_6(view, order, number)) {
            number = 1;
        }
    }
    const auto edition = find_edition(view, order.asset(), number);
    return edition ? edition->original() : 0;
}

// A refund or a revocation ends the editions too. UINT64_MAX if there was none.
std::uint64_t ended_early_at(const ReadView& view, const wire::OrderRecord& order) {
    const auto grant = peek_existing<tables::Grant>(view, order.usage_grant());
    return grant->revoked_ms() == 0 ? UINT64_MAX : grant->revoked_ms();
}

// An order from before rules version 5 has no span of its own. It begins where the licence before it ended.
Span span_of_subscription(const ReadView& view, const wire::OrderRecord& order) {
    if (const auto account = find_account(view, order.id())) {
        return {account->from_ms(), std::min(account->until_ms(), ended_early_at(view, order))};
    }
    const auto end_of = [&](const wire::OrderRecord& one) {
        return std::min(peek_existing<tables::Grant>(view, one.usage_grant())->valid_until_ms(),
                        ended_early_at(view, one));
    };
    const std::string renews = holding_record(view, order.id())->renews();
    return {renews.empty() ? order.placed_ms() : end_of(*peek_order(view, renews).record),
            end_of(order)};
}

}  // namespace

bool is_open_to_inspection(const ReadView& view, const Context& now,
                           const wire::OrderRecord& order) {
    // SECURITY: a sealed order stays FUNDED until its key is out.
    if (!now.has(Change::kInspectedInFull) || order.status() == wire::FUNDED ||
        order.status() == wire::REFUNDED) {
        return false;
    }
    const auto record = plan_of(view, order.listing());
    return sells_ownership(order) ||
           (record->plan().history_ms() != 0 && !record->plan().subscription());
}

IncludedEditions IncludedEditions::all(TimeMs since) {
    IncludedEditions included;
    included.purchases_.push_back({.ordered_ms = since.value, .until_ms = UINT64_MAX});
    return included;
}

// The buyer cannot download an edition whose price was refunded.
bool IncludedEditions::DatedPurchase::keeps(const ReadView& view,
                                            const wire::EditionRecord& edition) const {
    return plan.includes(view, edition) &&
           (!returned || !returned->was_given_up(view, edition) ||
            !returned->was_given_up(view, original_of(view, edition)));
}

void IncludedEditions::add_dated_order(const ReadView& view, const Context& now,
                                       const wire::OrderRecord& order) {
    purchases_.push_back(
        {.ordered_ms = order.placed_ms(), .ordered = ordered_original(view, now, order)});
    DatedPurchase purchase{.plan = DatedPlan(view, now, order)};
    if (!order.usage_grant().empty()) {
        purchase.ended_ms = ended_early_at(view, order);
    }
    const auto deposit = or_blank(find_deposit(view, order.id()));
    if (deposit->status() == wire::DEPOSIT_DISPUTED) {
        purchase.paused_ms = complained_at(view, order).value;
    } else if (deposit->closed_ms() != 0 && !deposit->refunded().amount().empty() &&
               purchase.ended_ms == UINT64_MAX) {
        purchase.returned.emplace(view, now, order);
    }
    dated_.push_back(std::move(purchase));
}

void IncludedEditions::add_order(const ReadView& view, const Context& now,
                                 const wire::OrderRecord& order) {
    if (follows_dates(view, order.id())) {
        add_dated_order(view, now, order);
        return;
    }
    const std::uint64_t placed = order.placed_ms();
    const auto record = plan_of(view, order.listing());
    const std::uint64_t history = record->plan().history_ms();
    purchases_.push_back({.ordered_ms = placed,
                          .from_ms = placed - std::min(placed, history),
                          .until_ms = history == 0 ? 0 : placed + 1,
                          .ordered = ordered_original(view, now, order)});
    if (!record->plan().subscription() || order.usage_grant().empty()) {
        return;
    }
    const Span span = span_of_subscription(view, order);
    // Editions that were refunded because of a stop stay unavailable after the stop ends.
    const auto deposit = or_blank(find_deposit(view, order.id()));
    const bool has_returned = deposit->closed_ms() != 0 && !deposit->refunded().amount().empty() &&
                              has_span(view, order.id());
    const std::uint64_t paid_ms =
        has_returned ? obtainable_before(view, now, order).value : UINT64_MAX;
    Purchase purchase{
        .ordered_ms = placed, .from_ms = span.from, .until_ms = std::min(span.until, paid_ms)};
    if (deposit_status(view, order.id()) == wire::DEPOSIT_DISPUTED) {
        purchase.paused_ms = complained_at(view, order).value;
    }
    purchases_.push_back(purchase);
    if (const auto account = find_account(view, order.id())) {
        purchase.from_ms = std::min(placed, span.from);
        purchase.until_ms = std::min(
            {late_editions_end(view, now, order).value, ended_early_at(view, order), paid_ms});
        purchase.dates = owed_dates(*account);
        purchases_.push_back(purchase);
        // An owed period may have been published ahead of its date, and of the order.
        purchase.from_ms = 0;
        purchase.until_ms = placed;
        purchase.dates.from = std::max(purchase.dates.from, placed);
        purchases_.push_back(purchase);
    }
}

IncludedEditions IncludedEditions::of_order(const ReadView& view, const Context& now,
                                            const wire::OrderRecord& order) {
    IncludedEditions included;
    if (order.usage_grant().empty()) {
        if (!is_open_to_inspection(view, now, order)) {
            included.purchases_.push_back(
                {.ordered_ms = order.placed_ms(), .ordered = ordered_original(view, now, order)});
            return included;
        }
        if (sells_ownership(order)) {
            return all(TimeMs{});
        }
    }
    included.add_order(view, now, order);
    const bool inherits_all = !find_account(view, order.id());
    std::string id = holding_record(view, order.id())->renews();
    for (std::size_t step = 1; step < kRenewalsBackMax && !id.empty(); ++step) {
        const auto earlier = peek_order(view, id).record;
        if (inherits_all || ended_early_at(view, *earlier) == UINT64_MAX) {
            included.add_order(view, now, *earlier);
        }
        id = holding_record(view, id)->renews();
    }
    return included;
}

IncludedEditions IncludedEditions::of_grant(const ReadView& view, const Context& now,
                                            const std::string& grant) {
    const auto licence = peek_existing<tables::Grant>(view, grant);
    return licence->order().empty()
               ? all(TimeMs{licence->granted_ms()})
               : of_order(view, now, *peek_order(view, licence->order()).record);
}

Verdict IncludedEditions::check(const ReadView& view, const wire::EditionRecord& edition) const {
    if (edition.status() != wire::EDITION_PUBLISHED) {
        const bool is_stopped = edition.status() == wire::EDITION_STOPPED;
        return refuse(is_stopped ? Code::kEditionStopped : Code::kEditionWaiting,
                      edition_facts(edition));
    }
    const wire::EditionRecord original =
        edition.original() == edition.number()
            ? edition
            : *find_edition(view, edition.asset(), edition.original());
    // An office may have refused the original, and let out only its correction.
    const std::uint64_t appeared =
        original.published_ms() == 0 ? edition.published_ms() : original.published_ms();
    const auto was_on_sale = [&](std::uint64_t moment) {
        return (edition.withdrawn_ms() == 0 || edition.withdrawn_ms() >= moment) &&
               (edition.replaced_ms() == 0 || edition.replaced_ms() >= moment);
    };
    const std::uint64_t dated = edition_moment(view, edition).value;
    Code code = Code::kEditionNotIncluded;
    for (const Purchase& purchase : purchases_) {
        const bool is_ordered = purchase.ordered == edition.original();
        const bool is_in_term = purchase.from_ms <= appeared && appeared < purchase.until_ms &&
                                purchase.dates.from <= dated && dated < purchase.dates.until;
        if (!was_on_sale(purchase.ordered_ms) || (!is_ordered && !is_in_term)) {
            continue;
        }
        if (is_ordered || appeared <= purchase.paused_ms) {
            return kPass;
        }
        code = Code::kSubscriptionDisputed;
    }
    for (const DatedPurchase& purchase : dated_) {
        if (appeared < purchase.ended_ms && purchase.keeps(view, edition)) {
            if (appeared <= purchase.paused_ms) {
                return kPass;
            }
            code = Code::kSubscriptionDisputed;
        }
    }
    return refuse(code, {fact("edition", std::uint64_t{edition.number()})});
}

}  // namespace sanquan::contracts
