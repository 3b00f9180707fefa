#include "node/gateway/access/stop_access.h"

#include "contracts/assets/revocation_stops.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/policy/subjects.h"
#include "ledger/model/stop_keys.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/statement_access.h"

namespace sanquan::node {

Shared<wire::StopAppeal> own_appeal_against(const ReadView& view, const contracts::Stop& stop,
                                            const Viewer& viewer) {
    return contracts::peek<wire::StopAppeal>(view,
                                             keys::stop_appeal(stop.case_key, viewer.organisation));
}

bool answers_appeals(const StateSnapshot& state, const contracts::Context& context,
                     const contracts::Stop& stop, const Viewer& viewer) {
    return viewer.organisation == stop.by ||
           contracts::is_impartial_office(*state.view, context, stop.statement,
                                          viewer.organisation);
}

bool sees_stop(const StateSnapshot& state, const contracts::Stop& stop, const Viewer& viewer) {
    if (!stop.statement.id().empty()) {
        return sees_statement(state, stop.statement, viewer) ||
               (!stop.heir.empty() && sees_any_asset(state, {stop.heir}, viewer));
    }
    const auto subject = contracts::find_subject(*state.view, stop.target);
    // SECURITY: any customer can appeal the freeze of a company, and must not learn its grounds that way.
    const bool is_told_as_appellant =
        contracts::kind_of_key(stop.target) != "organisation" &&
        (own_appeal_against(*state.view, stop, viewer) != nullptr ||
         contracts::load_stop_case(*state.view, stop.case_key).appeal().by() ==
             viewer.organisation);
    return viewer.sees_everything || viewer.organisation == stop.by || is_told_as_appellant ||
           (stop.kind == contracts::StopKind::kRevocation &&
            is_party_to_revocation(*state.view, stop, viewer.organisation)) ||
           has_role(state, viewer.organisation, wire::LEADING_GROUP) ||
           (subject && (viewer.organisation == subject->organisation ||
                        viewer.organisation == subject->seller ||
                        sees_any_asset(state, {subject->asset}, viewer)));
}

}  // namespace sanquan::node
