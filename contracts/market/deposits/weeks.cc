#include "contracts/market/deposits/weeks.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>

#include "contracts/gate/hosting.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/editions/succession.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/delivery_stops.h"
#include "ledger/codec/state_stop.pb.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: the complaints that an account remembers. The oldest makes room.
constexpr int kComplaintPausesMax = 16;

bool is_barred_at(const Spans& bars, std::uint64_t moment) {
    return std::ranges::any_of(bars,
                               [&](Span bar) { return bar.from <= moment && moment <= bar.until; });
}

// When the seller had withdrawn the service under which the order was placed, while the series was its own.
Spans unserved_spans(const ReadView& view, const wire::OrderRecord& order) {
    Spans spans = withdrawn_spans(view, order.seller());
    std::erase_if(spans, [&](Span span) { return span.from < order.placed_ms(); });
    if (spans.empty()) {
        return {};
    }
    Spans serving{{0, kUntilDecided}};
    for (const Heir& heir : heirs_of(view, order)) {
        serving.back().until = std::min(serving.back().until, heir.since_ms);
        if (heir.organisation == order.seller()) {
            serving.push_back({heir.since_ms, kUntilDecided});
        }
    }
    return common_spans(std::move(spans), std::move(serving));
}

// When an owner could serve the buyer in the seller's place (access/terms.cc).
Spans spans_served_by_owners(const ReadView& view, TimeMs now, const wire::OrderRecord& order) {
    std::set<std::string> candidates;
    const auto add = [&](const auto& shares) {
        for (const auto& share : shares) {
            candidates.insert(share.organisation());
        }
    };
    add(peek_asset(view, order.asset())->owners());
    add(split_of_listing(view, order.listing()).shares());
    for (const OrderHandover& handover : handovers_of(view, order)) {
        add(handover.record.before());
    }
    candidates.erase(order.buyer());
    Spans spans;
    for (const std::string& candidate : candidates) {
        add_spans(spans_served_as_owner(view, now, order.asset(), candidate), spans);
    }
    return spans;
}

}  // namespace

Weeks::Weeks(const ReadView& view, const Context& context, const wire::OrderRecord& order)
    : account_(find_account(view, order.id())), now_ms_(context.time.value) {
    const auto licence = peek_existing<tables::Grant>(view, order.usage_grant());
    opened_ms_ = std::max(order.settled_ms(), licence->valid_from_ms());
    bars_ = barred_spans(view, context, order.usage_grant(), *licence);
    Spans failures = undeliverable_spans(view, context, *licence);
    add_spans(unserved_spans(view, order), failures);
    if (!failures.empty()) {
        add_spans(
            spans_without(std::move(failures), spans_served_by_owners(view, context.time, order)),
            bars_);
    }
    public_ = public_data_spans(view, context, order.asset());
    bars_.push_back({licence_lost_at(view, context, order).value, kUntilDecided});
    for (const wire::ComplaintPause& pause : account_->pauses()) {
        complaints_.push_back({pause.from_ms(), pause.until_ms()});
    }
    const auto deposit = or_blank(find_deposit(view, order.id()));
    if (deposit->status() == wire::DEPOSIT_DISPUTED) {
        complaints_.push_back({complained_at(view, order).value, now_ms_});
    }
    if (deposit->closed_ms() != 0 && !is_earned_in_full(view, order.id())) {
        closed_ms_ = deposit->closed_ms();
    }
}

Spans Weeks::bars_of(const ReadView& view, const wire::EditionRecord& edition) const {
    const Bytes subject = keys::content(edition.content());
    Spans bars = spans_of(view, subject);
    const auto verdicts = or_blank(peek<tables::DataStops>(view, subject));
    for (const wire::DataStop& stop : verdicts->stops()) {
        if (stop.from_ms() <= now_ms_ && stop.by() != account_->buyer()) {
            bars.push_back({stop.from_ms(), stop.until_ms()});
        }
    }
    // A stop from before rules version 5 has no recorded time.
    if (!is_barred_at(bars, now_ms_) &&
        (edition.status() != wire::EDITION_PUBLISHED ||
         require_released(view, edition.asset(), edition.content()).refused())) {
        bars.push_back({0, kUntilDecided});
    }
    if (!public_.empty()) {
        const Spans unprocessed = unprocessed_spans(view, edition.asset(), edition.content());
        add_spans(common_spans(public_, unprocessed), bars);
    }
    return bars;
}

Week Weeks::from(std::uint64_t appeared_ms, Spans bars) const {
    std::uint64_t begins = std::max(appeared_ms, opened_ms_);
    for (const Span& complaint : complaints_) {
        if (complaint.from < appeared_ms && appeared_ms < complaint.until) {
            begins = std::max(begins, complaint.until);
        }
    }
    add_spans(bars_, bars);
    bars.push_back({closed_ms_, kUntilDecided});
    std::uint64_t barred = kUntilDecided;
    for (const Span& bar : bars) {
        barred = bar.until == kUntilDecided ? std::min(barred, bar.from) : barred;
    }
    const std::uint64_t week = account_->week_ms();
    const std::uint64_t ends = end_after({begins, begins + week}, std::move(bars));
    return {ends, ends == kUntilDecided ? std::min(barred, now_ms_) + week : ends};
}

Week Weeks::of(const ReadView& view, const wire::EditionRecord& edition) const {
    return from(edition.published_ms(), bars_of(view, edition));
}

bool Weeks::was_given_up(const ReadView& view, const wire::EditionRecord& edition) const {
    if (edition.published_ms() == 0 || edition.published_ms() >= closed_ms_) {
        return true;
    }
    return of(view, edition).ends_ms == kUntilDecided &&
           (is_barred_at(bars_, closed_ms_) || is_barred_at(bars_of(view, edition), closed_ms_));
}

void postpone_weeks(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
                    TimeMs since) {
    wire::OrderAccountRecord account = *find_account(overlay, order.id());
    if (account.pauses_size() == kComplaintPausesMax) {
        account.mutable_pauses()->DeleteSubrange(0, 1);
    }
    wire::ComplaintPause& pause = *account.add_pauses();
    pause.set_from_ms(since.value);
    pause.set_until_ms(context.time.value);
    store(overlay, keys::order_account(order.id()), account);
}

}  // namespace sanquan::contracts
