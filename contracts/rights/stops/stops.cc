#include "contracts/rights/stops/stops.h"

#include <algorithm>
#include <string>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/operation_rows.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {
namespace {

// BOUND: stops per record. The shortest one makes room, so that a flood of brief stops cannot erase a long one.
constexpr int kStopsMax = 64;

void make_room_for_stop(wire::StopsRecord& record) {
    auto& stops = *record.mutable_stops();
    if (stops.size() >= kStopsMax) {
        stops.erase(std::min_element(stops.begin(), stops.end(), [](const auto& a, const auto& b) {
            return a.until_ms() - a.from_ms() < b.until_ms() - b.from_ms();
        }));
    }
}

void note_asset_stop(Overlay& overlay, const Context& context, std::string_view code) {
    const auto index = peek<tables::Grants>(overlay, code);
    if (index) {
        note_stop(overlay, keys::asset(code), context.time, use_resumes(overlay, context, code),
                  index->sold_until_ms());
    }
}

void note_freeze_stop(Overlay& overlay, const Context& context, const std::string& name) {
    // An inherited stop's name ends with the asset that inherits it, which is cut off here.
    const std::string subject = name.substr(0, name.find('/', name.find('/') + 1));
    if (subject.starts_with("organisation/")) {
        note_stop(overlay, subject, context.time, frozen_until(overlay, context, subject));
    } else if (subject.starts_with("asset/") || subject.starts_with("suspension/")) {
        note_asset_stop(overlay, context, subject.substr(subject.find('/') + 1));
    }
}

}  // namespace

void add_spans(const Spans& more, Spans& spans) {
    spans.insert(spans.end(), more.begin(), more.end());
}

Spans merged_spans(Spans spans) {
    std::ranges::sort(spans, {}, &Span::from);
    Spans merged;
    for (const Span& span : spans) {
        if (!merged.empty() && span.from <= merged.back().until) {
            merged.back().until = std::max(merged.back().until, span.until);
        } else if (span.from < span.until) {
            merged.push_back(span);
        }
    }
    return merged;
}

Spans common_spans(Spans one, Spans other) {
    one = merged_spans(std::move(one));
    other = merged_spans(std::move(other));
    Spans common;
    for (auto a = one.begin(), b = other.begin(); a != one.end() && b != other.end();) {
        if (const Span both{std::max(a->from, b->from), std::min(a->until, b->until)};
            both.from < both.until) {
            common.push_back(both);
        }
        ++(a->until < b->until ? a : b);
    }
    return common;
}

Spans spans_without(Spans spans, Spans left_out) {
    Spans rest{{0, kUntilDecided}};
    for (const Span& span : merged_spans(std::move(left_out))) {
        rest.back().until = span.from;
        rest.push_back({span.until, kUntilDecided});
    }
    return common_spans(std::move(spans), std::move(rest));
}

std::uint64_t end_after(Span term, Spans stops) {
    std::ranges::sort(stops, {}, &Span::from);
    std::uint64_t end = term.until;
    std::uint64_t counted = term.from;
    for (const Span& stop : stops) {
        if (const std::uint64_t from = std::max(stop.from, counted);
            from < end && from < stop.until) {
            end += std::min(stop.until - from, kUntilDecided - end);
        }
        counted = std::max(counted, stop.until);
    }
    return end;
}

void add_stops(const ReadView& view, ByteView subject, Spans& spans) {
    if (const auto record = peek<tables::Stops>(view, subject)) {
        for (const wire::UseStop& stop : record->stops()) {
            spans.push_back({stop.from_ms(), stop.until_ms()});
        }
    }
}

Spans spans_of(const ReadView& view, ByteView subject) {
    Spans spans;
    add_stops(view, subject, spans);
    return spans;
}

wire::StopsRecord stops_of(const ReadView& view, ByteView subject) {
    return load<wire::StopsRecord>(view, keys::stops(subject)).value_or(wire::StopsRecord());
}

std::uint64_t term_start(const wire::GrantRecord& licence, const wire::OrderRecord& order) {
    return std::min(licence.valid_from_ms(), order.acceptance_deadline_ms());
}

std::uint64_t frozen_until(const ReadView& view, const Context& context, ByteView subject) {
    const auto freeze = active_freeze(view, context, subject);
    return freeze ? freeze_end(*freeze).value : 0;
}

std::uint64_t use_resumes(const ReadView& view, const Context& context, std::string_view code) {
    const auto stored = peek_asset(view, code);
    std::optional<wire::AssetRecord> resumed;
    std::uint64_t until = frozen_until(view, context, keys::asset(code));
    if (stored->status() == wire::ASSET_SUSPENDED) {
        until = std::max(until, suspension_end(view, code).value);
        resume(resumed.emplace(*stored));
    }
    const wire::AssetRecord& asset = resumed ? *resumed : *stored;
    const bool objected = asset.status() == wire::ASSET_OBJECTED && !use_goes_on(view, code, asset);
    return objected || has_ended(asset.status()) ? kUntilDecided : until;
}

void note_stop(Overlay& overlay, ByteView subject, TimeMs now, std::uint64_t until,
               std::uint64_t sold_until_ms) {
    wire::StopsRecord record = stops_of(overlay, subject);
    auto& stops = *record.mutable_stops();
    if (stops.empty() || stops.rbegin()->until_ms() <= now.value) {
        if (until <= now.value) {
            return;
        }
        make_room_for_stop(record);
        wire::UseStop& stop = *stops.Add();
        stop.set_from_ms(now.value);
        stop.set_sold_until_ms(sold_until_ms);
    }
    stops.rbegin()->set_until_ms(std::max(until, now.value));
    store(overlay, keys::stops(subject), record);
}

void note_past_stop(Overlay& overlay, ByteView subject, Span span) {
    note_past_stops(overlay, subject, {span});
}

void note_past_stops(Overlay& overlay, ByteView subject, const Spans& spans) {
    wire::StopsRecord record = stops_of(overlay, subject);
    auto& stops = *record.mutable_stops();
    for (Span span : spans) {
        while (!stops.empty() && stops.rbegin()->until_ms() >= span.from) {
            span = {std::min(span.from, stops.rbegin()->from_ms()),
                    std::max(span.until, stops.rbegin()->until_ms())};
            stops.RemoveLast();
        }
        make_room_for_stop(record);
        wire::UseStop& stop = *stops.Add();
        stop.set_from_ms(span.from);
        stop.set_until_ms(span.until);
    }
    store(overlay, keys::stops(subject), record);
}

bool is_use_stopped(const ReadView& view, const Context& context, std::string_view code) {
    return use_resumes(view, context, code) > context.time.value;
}

Verdict note_stops(const wire::Operation& operation, const Context& context, Overlay& overlay) {
    if (!context.has(Change::kPaidTimeStandsStill)) {
        return kPass;
    }
    // The operations on freezes name a subject, and the others an asset.
    return apply_if_named<columns::kStops>(operation, [&](const auto& message) {
        if constexpr (requires { message.subject(); }) {
            note_freeze_stop(overlay, context, message.subject());
        } else if (!message.asset().empty()) {
            note_asset_stop(overlay, context, message.asset());
        }
        return kPass;
    });
}

}  // namespace sanquan::contracts
