#include "contracts/rights/stops/clock.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/earlier_rules/rights/before_4_clock.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/editions/repeats.h"
#include "contracts/rights/editions/succession.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/stops/data_stops.h"
#include "contracts/rights/stops/delivery_stops.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: the sellers and listings that an asset's clock remembers. The oldest makes room.
constexpr int kClockSubjectsMax = 32;

// Among a grant's own stops, a revocation merges with an upheld complaint that it overlaps.
Bytes revocations_subject(std::string_view id) { return keys::grant(id) + "/revoked"; }

// What the clock needs to know of a paid licence.
struct Purchase {
    std::uint64_t ordered_ms = 0;
    std::uint64_t start_ms = 0;
    Bytes delivered = {};
    std::vector<Bytes> sellers =
        {};  // the keys of the seller and, for priced calls, of the listing
    bool is_for_calls = false;
    Shared<wire::OrderRecord> order = nullptr;
};

Purchase purchase_of(const ReadView& view, const wire::GrantRecord& licence) {
    std::vector<Bytes> sellers{keys::organisation(licence.grantor())};
    if (licence.order().empty()) {
        return {licence.granted_ms(), licence.valid_from_ms(), {}, std::move(sellers)};
    }
    const auto order = peek_existing<tables::Order>(view, licence.order());
    const auto calls = peek<tables::CallOffer>(view, order->listing());
    if (calls && calls->has_price()) {
        sellers.push_back(keys::listing(order->listing()));
    }
    // Calls are answered from the present content, so no stop of earlier content refuses them.
    return {order->placed_ms(),
            term_start(licence, *order),
            calls ? Bytes() : order->delivered(),
            std::move(sellers),
            calls != nullptr,
            order};
}

// The gate allowed the purchase, so a stop of the data that began before it does not apply to this
// licence.
Spans stops_of_data(const ReadView& view, const Context& context, std::string_view code,
                    const Purchase& purchase, std::string_view holder) {
    Spans spans;
    add_stops(view, keys::asset(code), spans);
    if (const std::uint64_t expired = peek_asset(view, code)->certificate_until_ms();
        expired <= context.time.value) {
        spans.push_back({expired, kUntilDecided});
    }
    for (const wire::DataStop& stop :
         data_stops_reaching(view, context, code, purchase.delivered)) {
        if (stop.from_ms() >= purchase.ordered_ms && stop.from_ms() <= context.time.value &&
            (holder.empty() || stop.by() != holder)) {
            spans.push_back({stop.from_ms(), stop.until_ms()});
        }
    }
    return spans;
}

Spans stops_of_seller(const ReadView& view, const Context& context, std::string_view code,
                      std::string_view seller) {
    Spans spans = spans_of(view, keys::organisation(seller));
    if (context.has(Change::kHostsStopTheClock)) {
        add_spans(stops_of_hosting(view, context.time, code, seller), spans);
    }
    return spans;
}

// Each seller of a series that was sold counts for the time in which it served.
Spans stops_of_servers(const ReadView& view, const Context& context,
                       const wire::GrantRecord& licence,
                       decltype(&stops_of_seller) stops_of_one = &stops_of_seller) {
    std::vector<Heir> servers;
    if (context.has(Change::kSubscribersFollowSeries) && !licence.order().empty()) {
        servers = heirs_of(view, *peek_existing<tables::Order>(view, licence.order()));
    }
    servers.insert(servers.begin(), Heir{.organisation = licence.grantor()});
    Spans spans;
    std::uint64_t until = kUntilDecided;
    for (const Heir& server : std::views::reverse(servers)) {
        add_spans(common_spans(stops_of_one(view, context, licence.asset(), server.organisation),
                               {{server.since_ms, until}}),
                  spans);
        until = server.since_ms;
    }
    return spans;
}

// Without a delivery, a licence of a series has every edition, and that of a single file its present content.
void add_stops_of_single_file(const ReadView& view, std::string_view code, Spans& spans) {
    if (!is_live_data(view, code)) {
        add_stops(view, keys::content(peek_asset(view, code)->content()), spans);
    }
}

// A subscription has its span from its order, and its deposit only from its settlement.
bool awaits_deposit(const ReadView& view, const std::string& order) {
    return peek_existing<tables::Order>(view, order)->usage_grant().empty() &&
           or_blank(peek<tables::OrderAccount>(view, order))->until_ms() != 0;
}

// What stops only the delivered file counts until a correction takes its place. It does not count for a subscription, which
// goes on with other editions, and whose account returns the price of a stopped one.
Spans stops_of_files(const ReadView& view, const Context& context, const wire::GrantRecord& licence,
                     const Purchase& purchase) {
    const std::string& code = licence.asset();
    Spans spans =
        stops_of_data(view, context, code, {.ordered_ms = purchase.ordered_ms}, licence.holder());
    if (purchase.delivered.empty()) {
        add_stops_of_single_file(view, code, spans);
        return spans;
    }
    if (find_deposit(view, licence.order()) || awaits_deposit(view, licence.order())) {
        return spans;
    }
    const std::uint32_t number =
        delivered_edition(view, context, *purchase.order, purchase.delivered);
    add_spans(stops_of_edition(view, code, purchase.delivered, number), spans);
    if (purchase.delivered != peek_asset(view, code)->content()) {
        const auto edition = find_edition(view, code, number);
        // A verdict on a single file refuses its whole licence, corrections too.
        const Span uncorrected{0, is_live_data(view, code) && edition && edition->replaced_by() != 0
                                      ? edition->replaced_ms()
                                      : kUntilDecided};
        add_spans(common_spans(stops_of_data(view, context, code, purchase, licence.holder()),
                               {uncorrected}),
                  spans);
    }
    return spans;
}

Spans stops_of_licence(const ReadView& view, const Context& context, std::string_view id,
                       const wire::GrantRecord& licence, const Purchase& purchase) {
    Spans spans = context.has(Change::kEditionStopsAreStops)
                      ? stops_of_files(view, context, licence, purchase)
                      : stops_of_data(view, context, licence.asset(), purchase, licence.holder());
    add_stops(view, keys::organisation(licence.holder()), spans);
    add_stops(view, keys::grant(id), spans);
    if (purchase.is_for_calls) {  // no host answers them
        for (const Bytes& seller : purchase.sellers) {
            add_stops(view, seller, spans);
        }
    } else {
        add_spans(stops_of_servers(view, context, licence), spans);
    }
    return spans;
}

// Returns the time from a renewal's order to the end that it was promised then, or nothing if the
// licence is not a renewal. Stops count from the order, because one before the settlement extends
// the previous licence and would otherwise use up the renewal's time.
std::optional<Span> time_of_renewal(const ReadView& view, const Context& context,
                                    const wire::GrantRecord& licence) {
    if (!context.has(Change::kOrdersHaveAccounts) || licence.order().empty() ||
        !exists<tables::OrderAccount>(view, licence.order())) {
        return std::nullopt;
    }
    const auto place = or_blank(peek<tables::Holding>(view, licence.order()));
    if (place->renews().empty()) {
        return std::nullopt;
    }
    const auto earlier = peek_existing<tables::Order>(view, place->renews());
    if (peek_existing<tables::Grant>(view, earlier->usage_grant())->revoked_ms() != 0) {
        return std::nullopt;
    }
    const auto order = peek_existing<tables::Order>(view, licence.order());
    const std::uint64_t start = term_start(licence, *order);
    const std::uint64_t late = start - std::min(start, place->begins_ms());
    return Span{order->placed_ms(), licence.valid_until_ms() - late};
}

std::uint64_t end_with_stops(const ReadView& view, const Context& context,
                             const wire::GrantRecord& licence, const Purchase& purchase,
                             const Spans& stops) {
    const std::uint64_t end = end_after({purchase.start_ms, licence.valid_until_ms()}, stops);
    const auto renewal = stops.empty() ? std::nullopt : time_of_renewal(view, context, licence);
    return renewal ? std::max(end, end_after(*renewal, stops)) : end;
}

// Nearly every sale finds the record as it needs it, and writes nothing.
void note_purchase(Overlay& overlay, const std::string& code, const Purchase& purchase,
                   std::uint64_t term_ms) {
    const Bytes key = keys::paid_clock(code);
    const auto known = peek<wire::ClockRecord>(overlay, key);
    const auto is_known_seller = [&](const Bytes& seller) {
        return known && std::ranges::count(known->subjects(), seller) != 0;
    };
    if (known && known->since_ms() <= purchase.ordered_ms && known->longest_term_ms() >= term_ms &&
        std::ranges::all_of(purchase.sellers, is_known_seller)) {
        return;
    }
    wire::ClockRecord record = *or_blank(known);
    record.set_since_ms(known ? std::min(known->since_ms(), purchase.ordered_ms)
                              : purchase.ordered_ms);
    record.set_longest_term_ms(std::max(record.longest_term_ms(), term_ms));
    for (const Bytes& seller : purchase.sellers) {
        if (!is_known_seller(seller)) {
            record.add_subjects(seller);
        }
    }
    record.mutable_subjects()->DeleteSubrange(
        0, std::max(record.subjects_size() - kClockSubjectsMax, 0));
    store(overlay, key, record);
}

}  // namespace

std::uint64_t paid_until(const ReadView& view, const Context& context, std::string_view id,
                         const wire::GrantRecord& grant) {
    if (!context.has(Change::kLicencesRegainLostTime)) {
        return paid_until_before_4(view, context, grant);
    }
    if (grant.revoked_ms() != 0 || !is_paid(view, context, id, grant)) {
        return grant.valid_until_ms();
    }
    const Purchase purchase = purchase_of(view, grant);
    return end_with_stops(view, context, grant, purchase,
                          stops_of_licence(view, context, id, grant, purchase));
}

Spans stopped_spans(const ReadView& view, const Context& context, std::string_view id,
                    const wire::GrantRecord& licence) {
    return merged_spans(stops_of_licence(view, context, id, licence, purchase_of(view, licence)));
}

Spans barred_spans(const ReadView& view, const Context& context, std::string_view id,
                   const wire::GrantRecord& licence) {
    // Without the licence's id, these are the stops of its data and its parties.
    Spans spans = stops_of_licence(view, context, /*id=*/"", licence, purchase_of(view, licence));
    add_stops(view, revocations_subject(id), spans);
    return merged_spans(std::move(spans));
}

void note_revocation_stop(Overlay& overlay, const Context& context, std::string_view id,
                          std::uint64_t until) {
    note_stop(overlay, keys::grant(id), context.time, until);
    if (context.has(Change::kDatesAndWeeks)) {
        note_stop(overlay, revocations_subject(id), context.time, until);
    }
}

Spans undeliverable_spans(const ReadView& view, const Context& context,
                          const wire::GrantRecord& licence) {
    return stops_of_servers(
        view, context, licence,
        [](const ReadView& state, const Context& /*context*/, std::string_view code,
           std::string_view seller) { return marked_spans(state, code, seller); });
}

bool only_awaits_its_file(const ReadView& view, const Context& context, std::string_view id) {
    const auto licence = peek_existing<tables::Grant>(view, id);
    const std::uint64_t now = context.time.value;
    if (!context.has(Change::kEditionStopsAreStops) || now < licence->valid_until_ms()) {
        return false;
    }
    const Purchase purchase = purchase_of(view, *licence);
    const auto is_running = [&](Span stop) { return stop.from <= now && now < stop.until; };
    Spans past = stops_of_licence(view, context, id, *licence, purchase);
    std::erase_if(past, is_running);
    return std::ranges::any_of(stops_of_files(view, context, *licence, purchase), is_running) &&
           now >= end_with_stops(view, context, *licence, purchase, past);
}

std::set<std::string> sellers_of_paid_licences(const ReadView& view, std::string_view code) {
    const Bytes prefix = keys::organisation("");
    const auto clock = or_blank(peek<tables::Clock>(view, code));
    const auto succession = or_blank(peek<tables::Succession>(view, code));
    std::set<std::string> sellers;
    for (const Bytes& subject : clock->subjects()) {
        if (subject.starts_with(prefix)) {
            sellers.insert(subject.substr(prefix.size()));
        }
    }
    for (const wire::SeriesHandover& handover : succession->handovers()) {
        sellers.insert(handover.heir());
    }
    return sellers;
}

std::uint64_t stopped_between(const ReadView& view, const Context& context, std::string_view id,
                              const wire::GrantRecord& licence, Span between) {
    Spans spans = stops_of_licence(view, context, id, licence, purchase_of(view, licence));
    for (Span& span : spans) {
        span.until = std::min(span.until, between.until);
    }
    std::erase_if(spans, [](const Span& span) { return span.from >= span.until; });
    return end_after(between, std::move(spans)) - between.until;
}

std::uint64_t regained_so_far(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order) {
    const std::uint64_t now = context.time.value;
    wire::GrantRecord licence;
    if (order.usage_grant().empty()) {
        licence.set_asset(order.asset());
        licence.set_grantor(order.seller());
        licence.set_holder(order.buyer());
        licence.set_order(order.id());
        licence.set_valid_from_ms(now);
        licence.set_valid_until_ms(now);
    } else {
        licence = *peek_existing<tables::Grant>(view, order.usage_grant());
    }
    const auto renewal = time_of_renewal(view, context, licence);
    const std::uint64_t from = renewal ? renewal->from : term_start(licence, order);
    return stopped_between(view, context, order.usage_grant(), licence, {std::min(from, now), now});
}

// Instead of reading every licence, this computes a worst case: one with the longest term and the
// latest end, extended by the stops of all sellers.
std::uint64_t sold_until(const ReadView& view, const Context& context, std::string_view code,
                         const wire::GrantIndexRecord& index) {
    const std::uint64_t of_older_licences = sold_until_before_4(view, code, index);
    const std::uint64_t end = index.sold_until_ms();
    if (end == 0 || !context.has(Change::kLicencesRegainLostTime)) {
        return of_older_licences;
    }
    Purchase longest;
    if (const auto record = peek<tables::Clock>(view, code)) {
        longest.ordered_ms = record->since_ms();
        longest.start_ms = end - std::min(end, record->longest_term_ms());
        longest.sellers.assign(record->subjects().begin(), record->subjects().end());
    }
    Spans spans = stops_of_data(view, context, code, longest, {});
    for (const Bytes& seller : longest.sellers) {
        add_stops(view, seller, spans);
    }
    if (context.has(Change::kEditionStopsAreStops)) {
        for (const std::string& seller : sellers_of_paid_licences(view, code)) {
            add_spans(stops_of_seller(view, context, code, seller), spans);
        }
        add_stops_of_single_file(view, code, spans);
        const auto editions = or_blank(peek<tables::DataStops>(view, keys::series(code)));
        for (const wire::DataStop& stop : editions->stops()) {
            spans.push_back({stop.from_ms(), stop.until_ms()});
        }
    }
    return std::max(of_older_licences, end_after({longest.start_ms, end}, std::move(spans)));
}

void note_settlement(Overlay& overlay, const Context& context, std::string_view grant) {
    if (!context.has(Change::kLicencesRegainLostTime)) {
        note_settlement_before_4(overlay, context, grant);
        return;
    }
    const auto licence = peek_existing<tables::Grant>(overlay, grant);
    if (!is_paid(overlay, context, grant, *licence)) {
        return;
    }
    const Purchase purchase = purchase_of(overlay, *licence);
    // The asset's records do not show the stops of this licence alone, so they count as a part of its term.
    Spans own;
    add_stops(overlay, keys::grant(grant), own);
    std::uint64_t end = licence->valid_until_ms();
    for (const Span& span : own) {
        const std::uint64_t until = std::min(span.until, context.time.value);
        end += until - std::min(until, std::max(span.from, purchase.start_ms));
    }
    const auto renewal = time_of_renewal(overlay, context, *licence);
    note_purchase(overlay, licence->asset(), purchase,
                  end - (renewal ? renewal->from : purchase.start_ms));
    if (end > licence->valid_until_ms()) {
        const Bytes key = keys::grants(licence->asset());
        auto index = load_existing<wire::GrantIndexRecord>(overlay, key);
        index.set_sold_until_ms(std::max(index.sold_until_ms(), end));
        store(overlay, key, index);
    }
}

void note_upheld_complaint(Overlay& overlay, const Context& context, std::string_view grant,
                           TimeMs complained) {
    if (context.has(Change::kLicencesRegainLostTime)) {
        note_past_stop(overlay, keys::grant(grant), {complained.value, context.time.value});
        note_settlement(overlay, context, grant);
    }
}

}  // namespace sanquan::contracts
