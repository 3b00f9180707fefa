#include "contracts/market/delivery/collected_editions.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <vector>

#include "contracts/assets/edition_log.h"
#include "contracts/assets/edition_stops.h"
#include "contracts/core/explain.h"
#include "contracts/gate/gate.h"
#include "contracts/policy/dates.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"

namespace sanquan::contracts {
namespace {

// A job that runs twice must not publish twice. The same bytes may still be the data of another day.
Verdict require_new_edition(const ReadView& view, const Context& context,
                            const wire::RecordCollection& batch) {
    const std::string& code = batch.asset();
    const wire::EditionNote& note = batch.edition();
    const auto same = find_edition(view, code, edition_with(view, code, batch.content()));
    if (!same || same->withdrawn_ms() != 0) {
        return kPass;
    }
    const bool is_repeated =
        note.replaces() == 0
            ? same->date() == (note.date().empty() ? statement_day(context.time) : note.date())
            : same->original() == find_edition(view, code, note.replaces())->original() &&
                  same->replaced_by() == 0;
    return is_repeated ? refuse(Code::kEditionExists, edition_facts(*same)) : kPass;
}

// A file for the period of a stopped edition replaces that edition, whether it says so or not.
std::uint32_t replaced_by_batch(const ReadView& view, const Context& context,
                                const wire::RecordCollection& batch) {
    const wire::EditionNote& note = batch.edition();
    if (note.replaces() != 0 || !context.has(Change::kSeriesHaveCalendars)) {
        return note.replaces();
    }
    const auto others =
        editions_of_period(view, context, batch.asset(), dated_moment(note.date(), context.time));
    const auto stopped =
        std::ranges::find(others, wire::EDITION_STOPPED, &wire::EditionRecord::status);
    return stopped == others.end() ? 0 : stopped->number();
}

// The weight of a batch without a note does not cover reading a product's sources, so a product is
// assumed to be sensitive.
std::vector<wire::Role> reviewers_of_batch(const ReadView& view, const Context& context,
                                           const wire::RecordCollection& batch) {
    const std::string& code = batch.asset();
    return with_stopping_offices(view, context, code, replaced_by_batch(view, context, batch),
                                 !batch.has_edition() && peek_asset(view, code)->derived()
                                     ? reviewers_if_sensitive(*series_of(view, code))
                                     : edition_reviewers(view, context, code));
}

bool is_edition_without_note(const ReadView& view, const Context& context,
                             const wire::RecordCollection& batch) {
    const std::string& code = batch.asset();
    if (!context.has(Change::kEditionsNumbered) || edition_with(view, code, batch.content()) != 0 ||
        batch.content() == peek_asset(view, code)->content()) {
        return false;
    }
    return !series_of(view, code)->reviewers().empty() ||
           (approval_of_series(view, context, code).is_complete() &&
            reviewers_of_batch(view, context, batch).empty());
}

}  // namespace

bool describes_first_edition(const ReadView& view, const wire::RecordCollection& batch) {
    return batch.has_edition() && batch.edition().replaces() == 0 &&
           series_of(view, batch.asset())->editions() == 0 &&
           batch.content() == peek_asset(view, batch.asset())->content();
}

Verdict check_collected_edition(const ReadView& view, const Context& context,
                                const wire::RecordCollection& batch) {
    const std::string& code = batch.asset();
    if (batch.has_edition()) {
        SANQUAN_TRY_PASS(require_publisher(view, context, code));
        if (!is_only_entrusted(view, context, code) || !is_live_data(view, code)) {
            SANQUAN_TRY_PASS(require_approved_series(view, context, code));
        }
        if (batch.edition().replaces() != 0) {
            SANQUAN_TRY_PASS(require_edition(view, code, batch.edition().replaces()));
        }
        SANQUAN_TRY_PASS(require_new_edition(view, context, batch));
        SANQUAN_TRY_PASS(may_give(view, context,
                                  {.way = Way::kEdition,
                                   .asset = code,
                                   .seller = context.sender,
                                   .content = batch.content()}));
    } else if (!is_edition_without_note(view, context, batch)) {
        return kPass;
    }
    return reviewers_of_batch(view, context, batch).empty() ? kPass
                                                            : require_room_to_wait(view, code);
}

void collect_edition(Overlay& overlay, const Context& context, const wire::RecordCollection& batch,
                     std::vector<Fact>& facts) {
    if (!batch.has_edition() && !is_edition_without_note(overlay, context, batch)) {
        return;
    }
    const std::string& code = batch.asset();
    // The offices saw the registered content when they approved the series.
    const bool is_first = describes_first_edition(overlay, batch);
    const auto offices =
        is_first ? std::vector<wire::Role>() : reviewers_of_batch(overlay, context, batch);
    EditionLog log(overlay, context, code);
    if (!is_first && log.series().editions() == 0 && edition_count(overlay, code) == 1) {
        log.present_content();
    }
    const wire::EditionRecord edition = log.add(batch.content(), batch.edition(), offices);
    std::ranges::move(edition_facts(edition), std::back_inserter(facts));
    std::ranges::move(calendar_facts(overlay, context, edition), std::back_inserter(facts));
}

}  // namespace sanquan::contracts
