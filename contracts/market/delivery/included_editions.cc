#include "contracts/market/delivery/included_editions.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>

#include "contracts/assets/edition_log.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/holding.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/earlier_content.h"
#include "contracts/rights/editions.h"

namespace sanquan::contracts {
namespace {

// BOUND: the renewals that one question follows back.
constexpr std::size_t kRenewalsBackMax = 1024;

// The original of the edition that the order delivers. An order from before the first record delivers edition 1.
std::uint32_t ordered_original(const ReadView& view, const wire::OrderRecord& order) {
    std::uint32_t number = ordered_edition(view, order);
    if (number == 0) {
        const auto asset = peek_existing<tables::Asset>(view, order.asset());
        const Bytes content =
            order.delivered().empty() ? ordered_content(view, order, *asset) : order.delivered();
        number = edition_with(view, order.asset(), content);
        number = number == 0 && content == asset->content() ? 1 : number;
    }
    const auto edition = find_edition(view, order.asset(), number);
    return edition ? edition->original() : 0;
}

// A refund or a revocation ends the editions too.
std::uint64_t editions_end(const ReadView& view, const wire::OrderRecord& order) {
    const auto grant = peek_existing<tables::Grant>(view, order.usage_grant());
    return grant->revoked_ms() == 0 ? grant->valid_until_ms()
                                    : std::min(grant->valid_until_ms(), grant->revoked_ms());
}

// A renewal leaves no gap, whether the licence before it has gained time or was refunded. Its buyer could not fill one,
// because every further renewal goes to the end of the holding.
std::uint64_t editions_begin(const ReadView& view, const wire::OrderRecord& order) {
    const auto place = holding_record(view, order.id());
    return place->renews().empty() ? order.placed_ms()
                                   : editions_end(view, *peek_order(view, place->renews()).record);
}

}  // namespace

IncludedEditions IncludedEditions::all(TimeMs since) {
    IncludedEditions included;
    included.purchases_.push_back({.ordered_ms = since.value, .until_ms = UINT64_MAX});
    return included;
}

IncludedEditions::Purchase IncludedEditions::purchase_of(const ReadView& view,
                                                         const wire::OrderRecord& order) {
    Purchase purchase{.ordered_ms = order.placed_ms(), .ordered = ordered_original(view, order)};
    if (!order.usage_grant().empty() && plan_of(view, order.listing())->plan().subscription()) {
        purchase.from_ms = editions_begin(view, order);
        purchase.until_ms = editions_end(view, order);
        if (deposit_status(view, order.id()) == wire::DEPOSIT_DISPUTED) {
            purchase.paused_ms = complained_at(view, order).value;
        }
    }
    return purchase;
}

IncludedEditions IncludedEditions::of_order(const ReadView& view, const wire::OrderRecord& order) {
    IncludedEditions included;
    if (order.usage_grant().empty()) {
        included.purchases_.push_back(purchase_of(view, order));
        return included;
    }
    std::string id = order.id();
    for (std::size_t step = 0; step < kRenewalsBackMax && !id.empty(); ++step) {
        const auto one = peek_order(view, id).record;
        included.purchases_.push_back(purchase_of(view, *one));
        const std::uint64_t placed = one->placed_ms();
        if (const std::uint64_t history = plan_of(view, one->listing())->plan().history_ms();
            history != 0) {
            included.purchases_.push_back({.ordered_ms = placed,
                                           .from_ms = placed - std::min(placed, history),
                                           .until_ms = placed + 1});
        }
        id = holding_record(view, id)->renews();
    }
    return included;
}

IncludedEditions IncludedEditions::of_grant(const ReadView& view, const std::string& grant) {
    const auto licence = peek_existing<tables::Grant>(view, grant);
    return licence->order().empty() ? all(TimeMs{licence->granted_ms()})
                                    : of_order(view, *peek_order(view, licence->order()).record);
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
    Code code = Code::kEditionNotIncluded;
    for (const Purchase& purchase : purchases_) {
        const bool is_ordered = purchase.ordered == edition.original();
        const bool is_in_term = purchase.from_ms <= appeared && appeared < purchase.until_ms;
        if (!was_on_sale(purchase.ordered_ms) || (!is_ordered && !is_in_term)) {
            continue;
        }
        if (is_ordered || appeared <= purchase.paused_ms) {
            return kPass;
        }
        code = Code::kSubscriptionDisputed;
    }
    return refuse(code, {fact("edition", std::uint64_t{edition.number()})});
}

}  // namespace sanquan::contracts
