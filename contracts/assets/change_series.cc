// ChangeSeries: an office says whether it must see each edition, the owners say who may publish for them, or a
// publisher says that a period has no data.
#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "contracts/assets/edition_log.h"
#include "contracts/assets/freeze.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/parties/commitments.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr int kPublishersMax = 8;

bool names_publisher(const wire::ChangeSeries& operation) {
    return operation.change() == wire::ALLOW_PUBLISHER ||
           operation.change() == wire::FORBID_PUBLISHER;
}

// The sender's offices among those that can stop the asset's editions.
std::vector<wire::Role> offices_over_series(const ReadView& view, const Context& context,
                                            const std::string& code) {
    constexpr std::array kOffices = {wire::SECTOR_AUTHORITY, wire::INFORMATISATION_AUTHORITY,
                                     wire::SECRECY_AUTHORITY, wire::CYBER_SECURITY_AUTHORITY};
    std::vector<wire::Role> held;
    for (const wire::Role office : kOffices) {
        if (holds_role(view, context, context.sender, office,
                       office == wire::SECTOR_AUTHORITY ? sector_of(code) : ByteView())) {
            held.push_back(office);
        }
    }
    return held;
}

void change_reviewers(wire::SeriesRecord& series, wire::Role office, bool demands) {
    auto& reviewers = *series.mutable_reviewers();
    reviewers.erase(std::remove(reviewers.begin(), reviewers.end(), office), reviewers.end());
    if (demands) {
        reviewers.Add(office);
    }
    if (office == wire::SECRECY_AUTHORITY) {
        series.set_default_waived(!demands);
    }
}

void change_publishers(const ReadView& view, const wire::ChangeSeries& operation,
                       wire::SeriesRecord& series) {
    auto& publishers = *series.mutable_publishers();
    if (!has_same_owners(view, operation.asset(), series)) {
        publishers.Clear();
        *series.mutable_allowed_by() = peek_asset(view, operation.asset())->owners();
    }
    const auto is_named = [&](const wire::Publisher& one) {
        return one.organisation() == operation.publisher();
    };
    publishers.erase(std::remove_if(publishers.begin(), publishers.end(), is_named),
                     publishers.end());
    if (operation.change() == wire::ALLOW_PUBLISHER) {
        wire::Publisher& added = *publishers.Add();
        added.set_organisation(operation.publisher());
        added.set_by_server(operation.by_server());
    }
}

// find_publisher compares these notes with the owners' recoveries.
void note_naming(Overlay& overlay, const Context& context, const wire::ChangeSeries& operation) {
    if (operation.change() != wire::ALLOW_PUBLISHER ||
        !context.has(Change::kCommitmentsEndWithKeys)) {
        return;
    }
    const auto asset = peek_asset(overlay, operation.asset());
    for (const wire::OwnershipShare& owner : asset->owners()) {
        note_commitment(overlay, context, owner.organisation(),
                        keys::join({keys::series(operation.asset()), operation.publisher()}));
    }
}

}  // namespace

Verdict ChangeSeriesContract::preflight(const Operation& operation, const Context& context) {
    const bool says_no_data =
        operation.change() == wire::SAY_NO_DATA && context.has(Change::kSeriesHaveCalendars);
    if (operation.change() < wire::REVIEW_EACH_EDITION ||
        (operation.change() > wire::FORBID_PUBLISHER && !says_no_data)) {
        return refuse(Code::kBadChoice, {fact("field", "change")});
    }
    if (names_publisher(operation) == operation.publisher().empty()) {
        return refuse(Code::kBadChoice, {fact("field", "publisher")});
    }
    if (!says_no_data && !operation.date().empty()) {
        return refuse(Code::kBadChoice, {fact("field", "date")});
    }
    wire::EditionNote note;
    note.set_date(operation.date());
    SANQUAN_TRY_PASS(check_edition_note(note));
    return operation.by_server() && operation.change() != wire::ALLOW_PUBLISHER
               ? refuse(Code::kBadChoice, {fact("field", "by_server")})
               : kPass;
}

Verdict ChangeSeriesContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string& code = operation.asset();
    SANQUAN_TRY_PASS(require_asset(view, code));
    if (operation.change() == wire::SAY_NO_DATA) {
        SANQUAN_TRY_PASS(certified(view, context, code));
        SANQUAN_TRY_PASS(require_publisher(view, context, code));
        SANQUAN_TRY_PASS(require_approved_series(view, context, code));
        return require_empty_period(view, context, code,
                                    dated_moment(operation.date(), context.time));
    }
    SANQUAN_TRY_PASS(names_publisher(operation)
                         ? require_owner_signatures(view, context, *peek_asset(view, code))
                         : require_freezer(view, context, keys::asset(code)));
    if (!is_live_data(view, code)) {
        return require_approved_series(view, context, code);
    }
    if (operation.change() != wire::ALLOW_PUBLISHER) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_registered(view, operation.publisher()));
    wire::SeriesRecord changed = *series_of(view, code);
    change_publishers(view, operation, changed);
    return changed.publishers_size() <= kPublishersMax
               ? kPass
               : refuse(Code::kTooLong, {fact("field", "publisher")},
                        {fact("at_most", std::uint64_t{kPublishersMax})});
}

Outcome ChangeSeriesContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    EditionLog log(overlay, context, operation.asset());
    if (operation.change() == wire::SAY_NO_DATA) {
        log.periods()->say_no_data(dated_moment(operation.date(), context.time));
    } else if (names_publisher(operation)) {
        change_publishers(overlay, operation, log.series());
        note_naming(overlay, context, operation);
    } else {
        for (const wire::Role office : offices_over_series(overlay, context, operation.asset())) {
            change_reviewers(log.series(), office, operation.change() == wire::REVIEW_EACH_EDITION);
        }
    }
    return {operation.asset(), {fact("change", wire::SeriesChange_Name(operation.change()))}};
}

}  // namespace sanquan::contracts
