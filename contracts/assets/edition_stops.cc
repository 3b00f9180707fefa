#include "contracts/assets/edition_stops.h"

#include <algorithm>

#include "contracts/assets/edition_log.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: ten years of a daily series. The stop of an older edition is not listed, but can be appealed all the same.
constexpr std::uint32_t kEditionsSearchedMax = 4096;

// The secrecy authority takes the place of an office that has no say in this asset, or has lost its role.
wire::Role role_of_stopper(const ReadView& view, const Context& context, const std::string& code,
                           const std::string& office) {
    for (const wire::Role role : {wire::SECRECY_AUTHORITY, wire::CYBER_SECURITY_AUTHORITY,
                                  wire::INFORMATISATION_AUTHORITY}) {
        if (holds_role(view, context, office, role)) {
            return role;
        }
    }
    return holds_role(view, context, office, wire::SECTOR_AUTHORITY, sector_of(code))
               ? wire::SECTOR_AUTHORITY
               : wire::SECRECY_AUTHORITY;
}

}  // namespace

Shared<wire::EditionRecord> edition_that_bars(const ReadView& view, ByteView content) {
    const auto bar = peek<tables::DigestStopped>(view, in_hex(content));
    return bar ? peek<wire::EditionRecord>(view, keys::edition(bar->asset(), bar->edition()))
               : nullptr;
}

Bytes edition_case_key(const wire::EditionRecord& stopped) {
    return keys::stop_case(keys::asset(stopped.asset()), to_hex(stopped.content()),
                           stopped.stop().by());
}

std::optional<Stop> find_edition_stop(const ReadView& view, std::string_view name) {
    const auto edition = peek<wire::EditionRecord>(view, name);
    if (!edition || edition->status() != wire::EDITION_STOPPED) {
        return std::nullopt;
    }
    return Stop{.kind = StopKind::kEdition,
                .target = keys::asset(edition->asset()),
                .case_key = edition_case_key(*edition),
                .by = edition->stop().by(),
                .reason = edition->stop().reason(),
                .since_ms = edition->stop().time_ms(),
                .until_ms = kNoStopEnd};
}

wire::EditionRecord edition_of_stop(const ReadView& view, const Stop& stop) {
    return load_existing<wire::EditionRecord>(view, name_without_heir(stop));
}

std::string edition_stop_name(const ReadView& view, const wire::EditionRecord& edition) {
    if (edition.status() == wire::EDITION_STOPPED) {
        return keys::edition(edition.asset(), edition.number());
    }
    const auto stopped = edition_that_bars(view, edition.content());
    if (!stopped) {
        return {};
    }
    const Bytes name = keys::edition(stopped->asset(), stopped->number());
    return stopped->asset() == edition.asset() ? name : keys::join({name, edition.asset()});
}

std::set<std::string> edition_stop_names(const ReadView& view, const std::string& code) {
    std::set<std::string> names{edition_stop_name(view, present_content_as_edition(view, code, 1))};
    const std::uint32_t last = series_of(view, code)->editions();
    for (std::uint32_t number = last; number > 0 && last - number < kEditionsSearchedMax;
         --number) {
        names.insert(edition_stop_name(view, *find_edition(view, code, number)));
    }
    names.erase("");
    return names;
}

bool hears_edition_appeal(const ReadView& view, const Context& context,
                          const wire::EditionRecord& edition) {
    return context.sender != edition.stop().by() &&
           share_of(*peek_asset(view, edition.asset()), context.sender) == 0 &&
           holds_role(view, context, context.sender, wire::LEADING_GROUP);
}

void clear_edition_stop(Overlay& overlay, wire::EditionRecord& edition) {
    if (const Bytes bar = keys::content_stopped(edition.content()); exists(overlay, bar)) {
        overlay.erase(bar);
    }
    edition.clear_stop();
    edition.set_status(wire::EDITION_WAITING);
}

void show_edition_appeal(Overlay& overlay, const Context& context, const Stop& stop) {
    const wire::StopCaseRecord stop_case = load_stop_case(overlay, stop.case_key);
    const wire::StopAppeal* appeal = open_appeal(overlay, context, stop, stop_case);
    wire::EditionRecord edition = edition_of_stop(overlay, stop);
    if (appeal == nullptr ||
        series_of(overlay, edition.asset())->appealed_size() >= kAppealedEditionsMax) {
        return;
    }
    edition.mutable_stop()->set_appeal(appeal->reason());
    edition.mutable_stop()->set_appealed_ms(appeal->time_ms());
    edition.mutable_stop()->clear_upheld_by();
    EditionLog(overlay, context, edition.asset()).revise(edition);
}

void decide_edition_stop(Overlay& overlay, const Context& context, const Stop& stop, bool uphold) {
    wire::EditionRecord edition = edition_of_stop(overlay, stop);
    EditionLog log(overlay, context, edition.asset());
    if (uphold) {
        edition.mutable_stop()->set_upheld_by(context.sender);
        log.revise(edition);
    } else {
        clear_edition_stop(overlay, edition);
        log.publish(edition);
    }
}

std::vector<wire::Role> with_stopping_offices(const ReadView& view, const Context& context,
                                              const std::string& code, std::uint32_t replaced,
                                              std::vector<wire::Role> offices) {
    const auto named = replaced != 0 && context.has(Change::kEditionStopsAreStops)
                           ? find_edition(view, code, replaced)
                           : std::nullopt;
    if (!named) {
        return offices;
    }
    std::set<wire::Role> all(offices.begin(), offices.end());
    const auto original = find_edition(view, code, named->original());
    for (const auto& edition : {named, original, find_edition(view, code, original->latest())}) {
        if (const auto stopped = edition ? edition_that_bars(view, edition->content()) : nullptr) {
            all.insert(role_of_stopper(view, context, code, stopped->stop().by()));
        }
    }
    return {all.begin(), all.end()};
}

}  // namespace sanquan::contracts
