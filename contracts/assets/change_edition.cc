// ChangeEdition: an office approves or stops one edition, its seller withdraws it, or an affected party appeals the stop.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "contracts/assets/appeal_stop.h"
#include "contracts/assets/edition_log.h"
#include "contracts/assets/edition_stops.h"
#include "contracts/assets/freeze.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/earlier_rules/assets/before_5_appeal.h"
#include "contracts/policy/stand_ins.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/trivial_content.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/base/limits.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::contracts {
namespace {

Verdict wrong_edition_status(const wire::EditionRecord& edition) {
    return refuse(Code::kEditionStatus, edition_facts(edition));
}

bool owns_edition(const ReadView& view, const Context& context,
                  const wire::EditionRecord& edition) {
    return share_of(*peek_asset(view, edition.asset()), context.sender) > 0;
}

bool is_awaited_office(const ReadView& view, const Context& context,
                       const wire::EditionRecord& edition, int office) {
    const auto role = static_cast<wire::Role>(office);
    return holds_role(view, context, context.sender, role,
                      role == wire::SECTOR_AUTHORITY ? sector_of(edition.asset()) : ByteView());
}

bool replaces_silent_offices(const ReadView& view, const Context& context,
                             const wire::EditionRecord& edition) {
    return stands_in(view, context, "secrecy-review", TimeMs{edition.recorded_ms()},
                     sector_of(edition.asset()));
}

// A one-off file is stopped as an asset, which gives its licensees their time back, and is withdrawn by delisting it.
bool is_whole_asset(const ReadView& view, const wire::EditionRecord& edition) {
    return !is_live_data(view, edition.asset()) &&
           edition.content() == peek_asset(view, edition.asset())->content();
}

Verdict check_edition_approval(const ReadView& view, const Context& context,
                               const wire::EditionRecord& edition) {
    if (edition.status() == wire::EDITION_STOPPED) {
        const bool lifts_its_own =
            context.sender == edition.stop().by() && edition.stop().upheld_by().empty() &&
            require_freezer(view, context, keys::asset(edition.asset())).passed();
        if (lifts_its_own) {
            const bool waits_again = !std::ranges::all_of(edition.awaits(), [&](int office) {
                return is_awaited_office(view, context, edition, office);
            });
            return waits_again ? require_room_to_wait(view, edition.asset()) : kPass;
        }
        return hears_edition_appeal(view, context, edition)
                   ? kPass
                   : refuse(Code::kNotReviewAuthority, {fact("sender", context.sender)},
                            {fact("role", keys::word(wire::LEADING_GROUP))});
    }
    if (edition.awaits().empty() || edition.withdrawn_ms() != 0) {
        return wrong_edition_status(edition);
    }
    const bool is_awaited = std::ranges::any_of(edition.awaits(), [&](int office) {
        return is_awaited_office(view, context, edition, office);
    });
    return !owns_edition(view, context, edition) &&
                   (is_awaited || replaces_silent_offices(view, context, edition))
               ? kPass
               : refuse(Code::kNotReviewAuthority, {fact("sender", context.sender)},
                        {fact("role", keys::word(edition.awaits(0)))});
}

Verdict check_edition_stop(const ReadView& view, const Context& context,
                           const wire::EditionRecord& edition) {
    const wire::EditionStop& stop = edition.stop();
    if (stop.appealed_ms() != 0 && stop.upheld_by().empty()) {
        return hears_edition_appeal(view, context, edition)
                   ? kPass
                   : refuse(Code::kNotReviewAuthority, {fact("sender", context.sender)},
                            {fact("role", keys::word(wire::LEADING_GROUP))});
    }
    SANQUAN_TRY_PASS(require_freezer(view, context, keys::asset(edition.asset())));
    if (is_whole_asset(view, edition) ||
        (edition.status() == wire::EDITION_WAITING && edition.awaits().empty())) {
        return refuse(Code::kEditionStatus, edition_facts(edition),
                      {fact("operation", "record_review")});
    }
    return edition.has_stop() || exists<tables::DigestStopped>(view, in_hex(edition.content()))
               ? refuse(Code::kEditionStopped, {hex_fact("content", edition.content())})
               : kPass;
}

Verdict check_edition_withdrawal(const ReadView& view, const Context& context,
                                 const wire::EditionRecord& edition) {
    SANQUAN_TRY_PASS(require_publisher(view, context, edition.asset()));
    if (is_whole_asset(view, edition)) {
        return refuse(Code::kEditionStatus, edition_facts(edition),
                      {fact("operation", "change_listing")});
    }
    return edition.withdrawn_ms() == 0 ? kPass : wrong_edition_status(edition);
}

std::optional<Stop> stop_of_edition(const ReadView& view, const Context& context,
                                    const wire::EditionRecord& edition) {
    return find_stop(view, context, edition_stop_name(view, edition));
}

Verdict check_edition_appeal(const ReadView& view, const Context& context,
                             const wire::EditionRecord& edition) {
    if (!context.has(Change::kEditionStopsAreStops)) {
        return check_edition_appeal_before_5(view, context, edition);
    }
    const auto stop = stop_of_edition(view, context, edition);
    return stop ? check_stop_appeal(view, context, *stop) : wrong_edition_status(edition);
}

// An office speaks for itself. The leading group, and whoever stands in, speaks for all.
void approve_edition(EditionLog& log, Overlay& overlay, const Context& context,
                     wire::EditionRecord& edition) {
    const bool is_lifted = edition.status() == wire::EDITION_STOPPED;
    const bool speaks_for_all = is_lifted ? hears_edition_appeal(overlay, context, edition)
                                          : replaces_silent_offices(overlay, context, edition);
    if (is_lifted) {
        clear_edition_stop(overlay, edition);
    }
    auto& awaits = *edition.mutable_awaits();
    const auto has_spoken = [&](int office) {
        return speaks_for_all || is_awaited_office(overlay, context, edition, office);
    };
    awaits.erase(std::remove_if(awaits.begin(), awaits.end(), has_spoken), awaits.end());
    if (awaits.empty()) {
        log.publish(edition);
    } else {
        log.revise(edition);
    }
}

void stop_edition(Overlay& overlay, const Context& context, const std::string& reason,
                  wire::EditionRecord& edition) {
    wire::EditionStop& stop = *edition.mutable_stop();
    if (edition.status() == wire::EDITION_STOPPED) {
        stop.set_upheld_by(context.sender);
        return;
    }
    edition.set_status(wire::EDITION_STOPPED);
    stop.set_by(context.sender);
    stop.set_reason(reason);
    stop.set_time_ms(context.time.value);
    if (is_trivial_content(context, edition.content())) {
        return;  // other assets have such bytes by chance
    }
    wire::EditionLinkRecord bar;
    bar.set_asset(edition.asset());
    bar.set_edition(edition.number());
    store(overlay, keys::content_stopped(edition.content()), bar);
}

Outcome change_edition_record(const wire::ChangeEdition& operation, const Context& context,
                              Overlay& overlay) {
    EditionLog log(overlay, context, operation.asset());
    wire::EditionRecord edition =
        log.series().editions() == 0
            ? log.present_content()
            : *find_edition(overlay, operation.asset(), operation.edition());
    if (operation.change() == wire::APPROVE_EDITION) {
        approve_edition(log, overlay, context, edition);
        return {operation.asset(), edition_facts(edition)};
    }
    if (operation.change() == wire::STOP_EDITION) {
        stop_edition(overlay, context, operation.reason(), edition);
    } else if (operation.change() == wire::WITHDRAW_EDITION) {
        edition.set_withdrawn_ms(context.time.value);
        edition.set_withdrawal(operation.reason());
    } else {
        edition.mutable_stop()->set_appeal(operation.reason());
        edition.mutable_stop()->set_appealed_ms(context.time.value);
    }
    log.revise(edition);
    return {operation.asset(), edition_facts(edition)};
}

}  // namespace

Verdict ChangeEditionContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.change() < wire::APPROVE_EDITION || operation.change() > wire::APPEAL_EDITION) {
        return refuse(Code::kBadChoice, {fact("field", "change")});
    }
    return operation.change() == wire::APPROVE_EDITION
               ? check_optional_name("reason", operation.reason(), limits::kNameBytesMax)
               : check_reason(operation.reason());
}

Verdict ChangeEditionContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_asset(view, operation.asset()));
    SANQUAN_TRY_PASS(require_edition(view, operation.asset(), operation.edition()));
    const wire::EditionRecord edition = *find_edition(view, operation.asset(), operation.edition());
    if (operation.change() == wire::APPROVE_EDITION) {
        return check_edition_approval(view, context, edition);
    }
    if (operation.change() == wire::STOP_EDITION) {
        return check_edition_stop(view, context, edition);
    }
    return operation.change() == wire::WITHDRAW_EDITION
               ? check_edition_withdrawal(view, context, edition)
               : check_edition_appeal(view, context, edition);
}

Outcome ChangeEditionContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    if (!context.has(Change::kEditionStopsAreStops) ||
        operation.change() == wire::WITHDRAW_EDITION) {
        return change_edition_record(operation, context, overlay);
    }
    const wire::EditionRecord edition =
        *find_edition(overlay, operation.asset(), operation.edition());
    if (operation.change() == wire::APPEAL_EDITION) {
        const Outcome appeal = record_stop_appeal(
            overlay, context, *stop_of_edition(overlay, context, edition), operation.reason(), {});
        Outcome outcome{operation.asset(), edition_facts(edition)};
        outcome.facts.insert(outcome.facts.end(), appeal.facts.begin(), appeal.facts.end());
        return outcome;
    }
    Outcome outcome = change_edition_record(operation, context, overlay);
    const bool stops = operation.change() == wire::STOP_EDITION;
    if (edition.has_stop() && hears_edition_appeal(overlay, context, edition)) {
        note_stop_decision(overlay, context, edition_case_key(edition), operation.reason(),
                           stops ? longest_upholding(overlay, context) : 0);
    } else if (stops) {
        // An office does not shed an appeal by lifting its stop and making it again.
        show_edition_appeal(
            overlay, context,
            *find_stop(overlay, context, keys::edition(edition.asset(), edition.number())));
    }
    return outcome;
}

}  // namespace sanquan::contracts
