#include "contracts/market/delivery/dated_plan.h"

#include <algorithm>
#include <cstdint>

#include "contracts/market/deposits/account.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/holding.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/stops/clock.h"

namespace sanquan::contracts {
namespace {

// BOUND: a quarter. The price of a missed period waits this long for a seller whose dates lag.
constexpr std::uint64_t kLaggingWeeksMax = 13;

}  // namespace

DatedPlan::DatedPlan(const ReadView& view, const Context& context, const wire::OrderRecord& order)
    : account_(find_account(view, order.id())),
      placed_ms_(order.placed_ms()),
      history_ms_(plan_of(view, order.listing())->plan().history_ms()) {
    const auto place = holding_record(view, order.id());
    TimeMs dated{placed_ms_};
    TimeMs recorded = dated;
    if (const auto edition = find_edition(view, order.asset(), std::max(place->edition(), 1U))) {
        delivered_ = edition->original();
        dated = edition_moment(view, *edition);
        recorded = TimeMs{original_of(view, *edition).recorded_ms()};
    }
    if (account_->until_ms() == 0 || order.usage_grant().empty()) {
        return;
    }
    // A complaint keeps nobody from recording, so a ruling does not make a late edition punctual.
    stops_ = barred_spans(view, context, order.usage_grant(),
                          *peek_existing<tables::Grant>(view, order.usage_grant()));
    new_from_ms_ = place->renews().empty() ? std::min(dated.value + 1, placed_ms_) : 0;
    dates_ = {account_->from_ms(), account_->until_ms()};
    const std::uint64_t lag_max = kLaggingWeeksMax * account_->week_ms();
    Span first{dated.value, dated.value};
    if (const wire::Calendar& calendar = account_->calendar(); has_periods(calendar)) {
        const Span owed = owed_dates(*account_);
        dates_ = {std::min(dates_.from, owed.from), std::max(dates_.until, owed.until)};
        const std::uint64_t period = period_at(calendar, dated);
        first = {period_begin(calendar, period).value, period_begin(calendar, period + 1).value};
        const std::uint64_t actual = period_begin(calendar, period_at(calendar, recorded)).value;
        lag_ms_ = std::min(actual - std::min(actual, first.until), lag_max);
    }
    // The order also includes the dates between its delivered edition and its span. Of a long gap,
    // it includes only the first term and the last `lag_max`. Renewing an order of earlier rules
    // needs these dates too, because that order went by the time of upload.
    if (place->renews().empty() || !follows_dates(view, place->renews())) {
        archive_ = {first.until + (account_->until_ms() - account_->from_ms()),
                    dates_.from - std::min(dates_.from, lag_max)};
        dates_.from = std::min(dates_.from, first.from);
    }
}

std::uint64_t DatedPlan::plain_deadline(const ReadView& view, TimeMs dated) const {
    if (account_->until_ms() == 0) {
        return placed_ms_ + 1;  // the price is paid at once, for what the buyer can inspect
    }
    const wire::Calendar& calendar = account_->calendar();
    // A mistyped year can put the owed periods far ahead, and their price must not wait for that.
    dated =
        std::min(dated, TimeMs{account_->until_ms() + (kLaggingWeeksMax * account_->week_ms())});
    const TimeMs due =
        has_periods(calendar) ? period_due(view, calendar, period_at(calendar, dated)) : TimeMs{};
    return std::max(account_->until_ms() + account_->week_ms(), due.value + lag_ms_);
}

std::uint64_t DatedPlan::deadline(const ReadView& view, TimeMs dated) const {
    return end_after({account_->from_ms(), plain_deadline(view, dated)}, stops_);
}

bool DatedPlan::includes(const ReadView& view, const wire::EditionRecord& edition) const {
    const auto precedes_order = [&](std::uint64_t ms) { return ms != 0 && ms < placed_ms_; };
    if (precedes_order(edition.withdrawn_ms()) || precedes_order(edition.replaced_ms())) {
        return false;
    }
    if (edition.original() == delivered_) {
        return true;
    }
    const wire::EditionRecord original = original_of(view, edition);
    const TimeMs dated = edition_moment(view, original);
    const auto is_in = [&](Span dates) {
        return dates.from <= dated.value && dated.value < dates.until;
    };
    const bool is_in_periods =
        is_in(dates_) && !is_in(archive_) &&
        (dated.value >= new_from_ms_ || !precedes_order(original.published_ms()));
    // A forecast that was out at the order belongs to the history too.
    const std::uint64_t rank = std::min(dated.value, original.recorded_ms());
    const bool is_in_history =
        history_ms_ != 0 && rank <= placed_ms_ && placed_ms_ - rank <= history_ms_;
    return (is_in_periods || is_in_history) && (original.recorded_ms() < account_->until_ms() ||
                                                original.recorded_ms() < deadline(view, dated));
}

}  // namespace sanquan::contracts
