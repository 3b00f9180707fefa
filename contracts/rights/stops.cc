#include "contracts/rights/stops.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/operation_rows.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grant_chain.h"
#include "contracts/rights/paid.h"
#include "contracts/rights/standing.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {
namespace {

// BOUND: stops per record. The shortest one makes room, so that a flood of brief stops cannot erase a long one.
constexpr int kStopsMax = 64;

wire::StopsRecord stops_of(const ReadView& view, ByteView subject) {
    return load<wire::StopsRecord>(view, keys::stops(subject)).value_or(wire::StopsRecord());
}

// A stop postpones only an end that has not come yet.
std::uint64_t postponed(std::uint64_t end, std::uint64_t from, std::uint64_t until) {
    return from < end && from < until ? end + std::min(until - from, kUntilDecided - end) : end;
}

// The term of a licence that was settled late began at the acceptance deadline.
std::uint64_t term_start(const wire::GrantRecord& licence, const wire::OrderRecord& order) {
    return std::min(licence.valid_from_ms(), order.acceptance_deadline_ms());
}

std::uint64_t frozen_until(const ReadView& view, const Context& context, ByteView subject) {
    const auto freeze = active_freeze(view, context, subject);
    return freeze ? freeze_end(*freeze).value : 0;
}

// When use resumes if nobody acts. A cancellation counts, because an appeal may undo it.
std::uint64_t use_resumes(const ReadView& view, const Context& context, std::string_view code) {
    wire::AssetRecord asset = load_asset(view, code);
    std::uint64_t until = frozen_until(view, context, keys::asset(code));
    if (asset.status() == wire::ASSET_SUSPENDED) {
        until = std::max(until, suspension_end(view, code).value);
        resume(asset);
    }
    const bool objected = asset.status() == wire::ASSET_OBJECTED && !use_goes_on(view, code, asset);
    return objected || has_ended(asset.status()) ? kUntilDecided : until;
}

// From now on the subject is stopped until `until`, which may have passed.
void note_stop(Overlay& overlay, ByteView subject, TimeMs now, std::uint64_t until,
               std::uint64_t sold_until_ms) {
    wire::StopsRecord record = stops_of(overlay, subject);
    auto& stops = *record.mutable_stops();
    if (stops.empty() || stops.rbegin()->until_ms() <= now.value) {
        if (until <= now.value) {
            return;
        }
        if (stops.size() >= kStopsMax) {
            stops.erase(
                std::min_element(stops.begin(), stops.end(), [](const auto& a, const auto& b) {
                    return a.until_ms() - a.from_ms() < b.until_ms() - b.from_ms();
                }));
        }
        wire::UseStop& stop = *stops.Add();
        stop.set_from_ms(now.value);
        stop.set_sold_until_ms(sold_until_ms);
    }
    stops.rbegin()->set_until_ms(std::max(until, now.value));
    store(overlay, keys::stops(subject), record);
}

void note_asset_stop(Overlay& overlay, const Context& context, std::string_view code) {
    const auto index = peek<wire::GrantIndexRecord>(overlay, keys::grants(code));
    if (index) {
        note_stop(overlay, keys::asset(code), context.time, use_resumes(overlay, context, code),
                  index->sold_until_ms());
    }
}

void note_freeze_stop(Overlay& overlay, const Context& context, const std::string& subject) {
    if (subject.starts_with("organisation/")) {
        note_stop(overlay, subject, context.time, frozen_until(overlay, context, subject), 0);
    } else if (subject.starts_with("asset/") || subject.starts_with("suspension/")) {
        note_asset_stop(overlay, context, subject.substr(subject.find('/') + 1));
    }
}

}  // namespace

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

std::uint64_t paid_until(const ReadView& view, const Context& context,
                         const wire::GrantRecord& grant) {
    std::uint64_t end = grant.valid_until_ms();
    if (!context.has(Change::kPaidTimeStandsStill) || grant.order().empty() ||
        grant.revoked_ms() != 0) {
        return end;
    }
    std::vector<std::pair<std::uint64_t, std::uint64_t>> stops;
    for (const Bytes& subject : {keys::asset(grant.asset()), keys::organisation(grant.holder())}) {
        const wire::StopsRecord record = stops_of(view, subject);
        for (const wire::UseStop& stop : record.stops()) {
            stops.emplace_back(stop.from_ms(), stop.until_ms());
        }
    }
    if (stops.empty()) {
        return end;
    }
    const auto order = load_existing<wire::OrderRecord>(view, keys::order(grant.order()));
    if (!is_paid(view, context, order)) {
        return end;
    }
    // Overlapping stops count once.
    std::uint64_t counted = term_start(grant, order);
    std::ranges::sort(stops);
    for (const auto& [from, until] : stops) {
        end = postponed(end, std::max(from, counted), until);
        counted = std::max(counted, until);
    }
    return end;
}

std::uint64_t sold_until(const ReadView& view, std::string_view code,
                         const wire::GrantIndexRecord& index) {
    if (index.sold_until_ms() == 0) {
        return 0;
    }
    const wire::StopsRecord record = stops_of(view, keys::asset(code));
    std::uint64_t end = 0;
    for (const wire::UseStop& stop : record.stops()) {
        end = postponed(std::max(end, stop.sold_until_ms()), stop.from_ms(), stop.until_ms());
    }
    return std::max(end, index.sold_until_ms());
}

void note_settlement(Overlay& overlay, const Context& context, std::string_view grant) {
    const wire::GrantRecord licence = load_term(overlay, grant);
    const std::uint64_t end = paid_until(overlay, context, licence);
    if (end == licence.valid_until_ms()) {
        return;
    }
    if (end == kUntilDecided) {
        // At most the whole term remains when the asset's running stop ends.
        const auto order = load_existing<wire::OrderRecord>(overlay, keys::order(licence.order()));
        const std::uint64_t term = licence.valid_until_ms() - term_start(licence, order);
        wire::StopsRecord record = stops_of(overlay, keys::asset(licence.asset()));
        if (!record.stops().empty()) {
            wire::UseStop& stop = *record.mutable_stops()->rbegin();
            stop.set_sold_until_ms(std::max(stop.sold_until_ms(), stop.from_ms() + term));
            store(overlay, keys::stops(keys::asset(licence.asset())), record);
        }
        return;
    }
    const Bytes key = keys::grants(licence.asset());
    auto index = load_existing<wire::GrantIndexRecord>(overlay, key);
    index.set_sold_until_ms(std::max(index.sold_until_ms(), end));
    store(overlay, key, index);
}

}  // namespace sanquan::contracts
