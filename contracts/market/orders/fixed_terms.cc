#include "contracts/market/orders/fixed_terms.h"

#include <algorithm>
#include <cstdint>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/holding.h"
#include "contracts/money/deposit_records.h"
#include "contracts/money/meter_records.h"
#include "contracts/money/vat.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/holding_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: seven years of hours. A subscription with more periods is reckoned by time, like one to an irregular series.
constexpr std::uint64_t kOwedPeriodsMax = 65'536;
// BOUND: how far a seller's dates may lag behind the periods that it owes.
constexpr std::uint64_t kLaggingPeriodsMax = 1'024;
// A forecast's dates may lead by this much. More is taken for a mistyped year.
constexpr std::uint64_t kLeadingPeriodsMax = 360;

// An order from before rules version 5 brings editions until its licence's plain end.
std::uint64_t span_end_of(const ReadView& view, const std::string& order) {
    return has_span(view, order)
               ? find_account(view, order)->until_ms()
               : peek_existing<tables::Grant>(view, peek_order(view, order).record->usage_grant())
                     ->valid_until_ms();
}

// The order was to pay for its delivered edition, but the whole price went back.
bool left_edition_unpaid(const ReadView& view, const std::string& order) {
    const auto account = find_account(view, order);
    return has_span(view, order) && !account->repeats_edition() &&
           deposit_status(view, order) == wire::DEPOSIT_RETURNED &&
           amount_of(account->released()).is_zero();
}

// A renewal leaves no gap. But a licence can long outlast its span, and nobody should buy a term that lies in the past.
std::uint64_t span_begin(const ReadView& view, const wire::OrderRecord& order,
                         const std::string& renews, std::uint64_t term) {
    const std::uint64_t end = renews.empty() ? order.placed_ms() : span_end_of(view, renews);
    return end + (term / 4) < order.placed_ms() ? order.placed_ms() : end;
}

// The owed periods begin with that of the delivered edition, so that the last one's edition can appear within the span.
// If that edition is stale, they begin with the present period.
void fix_periods(const ReadView& view, const wire::OrderRecord& order,
                 const wire::HoldingRecord& place, const wire::Calendar& calendar,
                 wire::OrderAccountRecord& account) {
    const std::uint64_t present = period_at(calendar, TimeMs{order.placed_ms()});
    const auto edition = find_edition(view, order.asset(), std::max(place.edition(), 1U));
    const std::uint64_t delivered =
        edition ? period_at(calendar, edition_moment(view, *edition)) : present;
    const std::uint64_t latest =
        delivered <= present + kLeadingPeriodsMax ? std::max(delivered, present) : present + 1;
    std::uint64_t earliest =
        std::clamp(delivered, present - std::min(present, kLaggingPeriodsMax), latest);
    const bool is_stale =
        earliest < present && promised_periods(view, calendar, earliest + 1, present) != 0;
    std::uint64_t from = period_begin(calendar, is_stale ? present : earliest).value +
                         account.from_ms() - order.placed_ms();
    if (const auto before = place.renews().empty() ? nullptr : find_account(view, place.renews());
        before && before->until_ms() == account.from_ms() &&
        encode(before->calendar()) == encode(calendar)) {
        from = before->dated_from_ms() + (before->until_ms() - before->from_ms());
        earliest =
            std::max(before->first_period(), present - std::min(present, kLaggingPeriodsMax));
    }
    const std::uint64_t last =
        period_at(calendar, TimeMs{from + (account.until_ms() - account.from_ms())});
    if (last <= present + kOwedPeriodsMax) {
        *account.mutable_calendar() = calendar;
        account.set_dated_from_ms(from);
        account.set_first_period(std::min(earliest, present + 1));
    }
}

// An agreed price keeps its VAT if the seller has put more on top since. Otherwise the listing's holds, which the buyer sees.
std::uint64_t moment_of_vat(const ReadView& view, const wire::OrderRecord& order,
                            const std::string& negotiation) {
    const auto on_top_at = [&](std::uint64_t moment) {
        const auto rate = vat_before(view, order.listing(), TimeMs{moment});
        return rate && rate->not_included() ? rate->rate_basis_points() : 0U;
    };
    const auto priced = negotiation.empty() ? nullptr : peek<tables::Priced>(view, negotiation);
    return priced && on_top_at(priced->priced_ms()) < on_top_at(order.placed_ms())
               ? priced->priced_ms()
               : order.placed_ms();
}

}  // namespace

Shared<wire::OrderAccountRecord> find_account(const ReadView& view, std::string_view order) {
    return peek<tables::OrderAccount>(view, order);
}

bool has_span(const ReadView& view, std::string_view order) {
    return or_blank(find_account(view, order))->until_ms() != 0;
}

bool follows_dates(const ReadView& view, std::string_view order) {
    return or_blank(find_account(view, order))->week_ms() != 0;
}

void fix_terms(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
               const wire::PlaceOrder& placed) {
    if (!context.has(Change::kOrdersHaveAccounts)) {
        return;
    }
    const auto record = plan_of(overlay, order.listing());
    const bool subscribes = record->plan().subscription();
    const bool is_dated =
        context.has(Change::kDatesAndWeeks) && (subscribes || record->plan().history_ms() != 0);
    if (!subscribes && !is_dated && placed.renews().empty() && placed.negotiation().empty() &&
        !(order.has_price() && find_call_offer(overlay, order.listing()))) {
        return;
    }
    wire::OrderAccountRecord account;
    account.set_buyer(order.buyer());
    account.set_seller(order.seller());
    account.set_exchange(order.exchange());
    account.set_priced_ms(moment_of_vat(overlay, order, placed.negotiation()));
    if (is_dated) {
        account.set_week_ms(parameter(overlay, context, Parameter::kSubscriptionWeekMs));
    }
    if (subscribes) {
        const auto place = holding_record(overlay, order.id());
        const std::uint64_t term = listing_of(overlay, order)->terms().licence_term_ms();
        account.set_from_ms(span_begin(overlay, order, place->renews(), term));
        account.set_until_ms(account.from_ms() + term);
        // Otherwise a job that renews a dead series after each lapse would pay for the same edition every time.
        const auto edition = find_edition(overlay, order.asset(), std::max(place->edition(), 1U));
        account.set_repeats_edition(!placed.renews().empty() && edition &&
                                    edition->published_ms() <
                                        span_end_of(overlay, placed.renews()) &&
                                    !left_edition_unpaid(overlay, placed.renews()));
        if (const wire::Calendar calendar = calendar_of(overlay, context, order.asset());
            has_periods(calendar)) {
            fix_periods(overlay, order, *place, calendar, account);
        }
    }
    store(overlay, keys::order_account(order.id()), account);
}

TimeMs priced_at(const ReadView& view, const wire::OrderRecord& order) {
    const auto account = find_account(view, order.id());
    return TimeMs{account ? account->priced_ms() : order.placed_ms()};
}

}  // namespace sanquan::contracts
