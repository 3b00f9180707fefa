// Treats the stop of an edition like other stops: an overruled office must wait before repeating
// it, and paid licences are extended by its duration. Also keeps a correction from bypassing a stop
// or the ban on raw data.
#include <string>
#include <string_view>
#include <utility>

#include "contracts/assets/edition_stops.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/policy/subjects.h"
#include "contracts/postconditions/stop/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/stops/data_stops.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::contracts::stop_postcondition {
namespace {

// The licences of every asset with these bytes read this record.
Verdict clock_barred_content(WriteSet& writes, const Written<wire::EditionLinkRecord>& bar) {
    note_stop(writes.overlay, RecordKey{StateTable::kDigest, bar.id}.joined(), writes.context.time,
              bar.after ? kUntilDecided : 0);
    return kPass;
}

// The owners stay bound for the time that a buyer of this edition may gain.
void bind_owners_to_edition(WriteSet& writes, const wire::EditionRecord& edition) {
    const TimeMs now = writes.context.time;
    const Bytes subject = keys::series(edition.asset());
    const std::string origin = std::to_string(edition.number());
    DataStops stops = standing_data_stops(writes.overlay, now, subject);
    std::erase_if(stops, [&](const wire::DataStop& stop) { return stop.origin() == origin; });
    if (edition.has_stop() && edition.published_ms() != 0 && edition.replaced_by() == 0) {
        wire::DataStop& stop = stops.emplace_back();
        stop.set_cause(wire::CAUSE_VERDICT);
        stop.set_origin(origin);
        stop.set_from_ms(now.value);
        stop.set_until_ms(kUntilDecided);
    }
    set_data_stops(writes.overlay, now, subject, std::move(stops));
}

Verdict guard_edition_stop(WriteSet& writes, const Written<wire::EditionRecord>& edition) {
    const bool was_stopped = or_blank(edition.before)->has_stop();
    if (!was_stopped && !edition.after->has_stop()) {
        return kPass;
    }
    bind_owners_to_edition(writes, *edition.after);
    return was_stopped ? kPass : check_verdict_pause(writes, edition_case_key(*edition.after));
}

// A processing waits only for the asset's reviews, which the office that stopped the content may have no part in.
Verdict guard_processing(WriteSet& writes, const Written<wire::ProcessingRecord>& processing) {
    const ReadView& view = writes.before();
    const std::string_view code = kind_of_key(processing.id);
    const auto stopped =
        edition_that_bars(view, or_blank(peek<tables::Asset>(view, code))->content());
    if (!stopped || stopped->asset() != code || stopped->replaced_by() != 0 ||
        writes.context.signers.contains(stopped->stop().by())) {
        return kPass;
    }
    return refuse(Code::kEditionStopped, {hex_fact("content", stopped->content())},
                  {fact("signature_of", stopped->stop().by()),
                   fact("command", "sanquan publish CODE FILE --replaces NUMBER")});
}

Verdict keep_raw(WriteSet& writes, const Written<wire::EditionRecord>& written) {
    if (written.before) {
        return kPass;
    }
    const ReadView& view = writes.before();
    const wire::EditionRecord& edition = *written.after;
    const std::string& code = edition.asset();
    const Bytes present = peek_asset(view, code)->content();
    // The output of a real processing may take the place of the raw edition.
    if (edition.content() == present) {
        return kPass;
    }
    // A correction is marked whatever the asset's class, because data can turn out to be public later.
    const bool is_raw =
        edition.replaces() == 0
            ? is_raw_public_data(view, writes.context, code, present)
            : is_unprocessed(view, code,
                             find_edition(writes.overlay, code, edition.replaces())->content());
    if (is_raw) {
        wire::EditionLinkRecord mark;
        mark.set_asset(code);
        mark.set_edition(edition.number());
        store(writes.overlay, keys::raw_edition(code, edition.content()), mark);
        if (edition.replaces() != 0 &&
            is_raw_public_data(writes.overlay, writes.context, code, edition.content())) {
            writes.outcome.facts.push_back(fact("stays_raw", "yes"));
        }
    }
    return kPass;
}

}  // namespace

Verdict guard_editions(WriteSet& writes) {
    if (writes.context.has(Change::kCorrectionsStayRaw)) {
        SANQUAN_TRY_PASS(writes.each<tables::Edition>(keep_raw));
    }
    if (writes.operation.has_process_asset()) {
        note_processed_data(writes.before(), writes.overlay, writes.context,
                            writes.operation.process_asset().asset());
    }
    if (!writes.context.has(Change::kEditionStopsAreStops)) {
        return kPass;
    }
    SANQUAN_TRY_PASS(writes.each<tables::Processing>(guard_processing));
    SANQUAN_TRY_PASS(writes.each<tables::DigestStopped>(clock_barred_content));
    return writes.each<tables::Edition>(guard_edition_stop);
}

}  // namespace sanquan::contracts::stop_postcondition
