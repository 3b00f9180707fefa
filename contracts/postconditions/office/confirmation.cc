#include "contracts/postconditions/office/confirmation.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts::office {
namespace {

// SECURITY: a pseudonym needs no confirmation to trade, but an exchange can enter any number of them with its own keys.
Verdict require_fit_for_office(const WriteSet& writes, std::string_view id) {
    const ReadView& view = writes.overlay;
    SANQUAN_TRY_PASS(require_confirmed(view, id));
    const auto entry = find_organisation(view, id);
    if (!entry || entry->kind() != wire::INDIVIDUAL || entry->claimed_ms() != 0 ||
        entry->registered_by().empty() ||
        holds_role(view, writes.context, entry->registered_by(), wire::INFORMATISATION_AUTHORITY) ||
        parameter(view, writes.context, Parameter::kConfirmationRequired) == 0) {
        return kPass;
    }
    return refuse(Code::kPartyUnconfirmed, {fact("organisation", id)},
                  {fact("first", "claim_organisation")});
}

// A seat is judged when it is given, and again when it gives its opinion, because its panel may be older than this rule.
Verdict guard_seats(const WriteSet& writes, const wire::Panel& before, const wire::Panel& after) {
    for (const wire::PanelSeat& seat : after.seats()) {
        const auto is_same = [&](const wire::PanelSeat& earlier) {
            return earlier.organisation() == seat.organisation() &&
                   earlier.opinion() == seat.opinion();
        };
        if (before.opinions_due_ms() != after.opinions_due_ms() ||
            std::none_of(before.seats().begin(), before.seats().end(), is_same)) {
            SANQUAN_TRY_PASS(require_fit_for_office(writes, seat.organisation()));
        }
    }
    return kPass;
}

}  // namespace

Verdict require_confirmed(const ReadView& view, std::string_view organisation) {
    return exists<tables::Unconfirmed>(view, organisation)
               ? refuse(Code::kPartyUnconfirmed, {fact("organisation", organisation)},
                        {fact("first", "confirm_organisation")})
               : kPass;
}

Verdict guard_appointment(WriteSet& writes, std::string_view organisation, std::string_view role) {
    // These roles only admit to the market. Every other one decides about others or reads their records.
    const bool is_membership = role == keys::word(wire::EXCHANGE_MEMBER) ||
                               role == keys::word(wire::ASSET_OWNER) ||
                               role == keys::word(wire::DATA_USER);
    return is_membership ? kPass : require_fit_for_office(writes, organisation);
}

Verdict guard_node_keeper(WriteSet& writes, const Written<wire::NodeRecord>& node) {
    return node.before || !node.after ? kPass
                                      : require_fit_for_office(writes, node.after->organisation());
}

Verdict guard_panels(WriteSet& writes, const Written<wire::DisputeRecord>& dispute) {
    if (!dispute.after) {
        return kPass;
    }
    const wire::DisputeRecord& before =
        dispute.before ? *dispute.before : wire::DisputeRecord::default_instance();
    SANQUAN_TRY_PASS(guard_seats(writes, before.panel(), dispute.after->panel()));
    return guard_seats(writes, before.appeal_panel(), dispute.after->appeal_panel());
}

Verdict guard_statement_signer(WriteSet& writes, const wire::StatementRecord& statement) {
    // An unconfirmed company may buy licences, so it must be heard in a dispute about its own order.
    const std::string& form = statement.terms().form();
    const bool pleads = form == "dispute-evidence" || form == "dispute-appeal";
    return pleads ? kPass : require_confirmed(writes.overlay, statement.signer());
}

}  // namespace sanquan::contracts::office
