#include "contracts/rights/stops/data_stops.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/sources.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: stops, and releases, per record.
constexpr int kDataStopsMax = 64;

enum class Kinship : std::uint8_t { kSelf, kProduct, kSameContent };

Shared<wire::DataStopsRecord> peek_data_stops(const ReadView& view, ByteView subject) {
    return or_blank(peek<tables::DataStops>(view, subject));
}

bool has_same_ground(const wire::DataStop& one, const wire::DataStop& other) {
    return one.cause() == other.cause() && one.origin() == other.origin() &&
           one.same_owners_only() == other.same_owners_only();
}

// Halts and verdicts reach the same content through the record of its digest.
bool passes_to(Kinship kinship, wire::DataStopCause cause) {
    if (kinship == Kinship::kSelf || cause == wire::CAUSE_PROHIBITION ||
        cause == wire::CAUSE_CONSENT) {
        return true;
    }
    return kinship == Kinship::kProduct ? cause == wire::CAUSE_HALT || cause == wire::CAUSE_VERDICT
                                        : cause == wire::CAUSE_FINDING;
}

void apply_releases(const wire::DataStopsRecord& own, DataStops& stops) {
    std::erase_if(stops,
                  [&](const wire::DataStop& stop) { return stop.from_ms() <= own.forgotten_ms(); });
    for (wire::DataStop& stop : stops) {
        for (const wire::DataStop& release : own.released()) {
            if (stop.from_ms() == release.from_ms() && has_same_ground(stop, release)) {
                stop.set_until_ms(std::min(stop.until_ms(), release.until_ms()));
            }
        }
    }
}

}  // namespace

DataStops data_stops_reaching(const ReadView& view, const Context& context, std::string_view code,
                              ByteView delivered) {
    const auto asset = peek_asset(view, code);
    DataStops found;
    const auto add_of_content = [&](ByteView digest, std::string_view holder) {
        const auto record = peek_data_stops(view, keys::content(digest));
        for (const wire::DataStop& stop : record->stops()) {
            if (!stop.has_copy() ||
                verdict_reaches(view, context, holder, *peek_asset(view, holder), stop.copy())) {
                found.push_back(stop);
            }
        }
    };
    const auto add_of_asset = [&](std::string_view other, Kinship kinship) {
        const auto record = peek_data_stops(view, keys::asset(other));
        for (const wire::DataStop& stop : record->stops()) {
            if (passes_to(kinship, stop.cause()) &&
                (!stop.same_owners_only() || have_same_owners(*asset, *peek_asset(view, other)))) {
                found.push_back(stop);
            }
        }
    };
    add_of_asset(code, Kinship::kSelf);
    add_of_content(asset->content(), code);
    if (!delivered.empty() && delivered != asset->content()) {
        // The gate refuses earlier content while any asset that has it is stopped.
        const auto record = peek_data_stops(view, keys::content(delivered));
        found.insert(found.end(), record->stops().begin(), record->stops().end());
    }
    for (const std::string& other : assets_tied_to(view, code)) {
        add_of_asset(other, Kinship::kSameContent);
    }
    for (const wire::AggregationInput& source : sources_of_asset(view, code)) {
        add_of_asset(source.asset(), Kinship::kProduct);
        add_of_content(peek_asset(view, source.asset())->content(), source.asset());
    }
    apply_releases(*peek_data_stops(view, keys::asset(code)), found);
    return found;
}

DataStops standing_data_stops(const ReadView& view, TimeMs now, ByteView subject) {
    const auto record = peek_data_stops(view, subject);
    DataStops stops(record->stops().begin(), record->stops().end());
    std::erase_if(stops, [&](const wire::DataStop& stop) { return stop.until_ms() <= now.value; });
    return stops;
}

void set_data_stops(Overlay& overlay, TimeMs now, ByteView subject, DataStops standing) {
    wire::DataStopsRecord record = *peek_data_stops(overlay, subject);
    const Bytes before = encode(record);
    DataStops stops;
    for (wire::DataStop old : record.stops()) {
        const auto same = std::ranges::find_if(standing, [&](const wire::DataStop& stop) {
            return stop.from_ms() <= now.value && now.value < stop.until_ms() &&
                   has_same_ground(stop, old);
        });
        if (same != standing.end() && now.value < old.until_ms()) {
            same->set_from_ms(std::min(same->from_ms(), old.from_ms()));
        } else {
            old.set_until_ms(std::min(old.until_ms(), now.value));
            stops.push_back(std::move(old));
        }
    }
    stops.insert(stops.end(), standing.begin(), standing.end());
    std::erase_if(stops,
                  [](const wire::DataStop& stop) { return stop.from_ms() >= stop.until_ms(); });
    // The shortest makes room, so that a flood of brief stops cannot erase a long one.
    while (std::ssize(stops) > kDataStopsMax) {
        stops.erase(std::ranges::min_element(stops, {}, [&](const wire::DataStop& stop) {
            return std::pair(stop.until_ms() > now.value, stop.until_ms() - stop.from_ms());
        }));
    }
    record.mutable_stops()->Assign(stops.begin(), stops.end());
    if (record.ByteSizeLong() == 0 && !before.empty()) {
        overlay.erase(keys::data_stops(subject));
    } else if (encode(record) != before) {
        store(overlay, keys::data_stops(subject), record);
    }
}

void release_data_stops(Overlay& overlay, TimeMs now, std::string_view code,
                        const DataStops& stops) {
    if (stops.empty()) {
        return;
    }
    wire::DataStopsRecord record = *peek_data_stops(overlay, keys::asset(code));
    auto& released = *record.mutable_released();
    for (const wire::DataStop& stop : stops) {
        // A stop is forgotten together with its release, because it would otherwise run again.
        if (released.size() >= kDataStopsMax) {
            record.set_forgotten_ms(std::max(record.forgotten_ms(), released[0].from_ms()));
            released.erase(released.begin());
        }
        wire::DataStop& release = *released.Add();
        release = stop;
        release.set_until_ms(now.value);
    }
    store(overlay, keys::data_stops(keys::asset(code)), record);
}

}  // namespace sanquan::contracts
