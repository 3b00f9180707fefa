#include "node/gateway/views/stop_view.h"

#include <string>

#include "contracts/policy/stop_cases.h"
#include "contracts/policy/subjects.h"
#include "ledger/codec/json_format.h"
#include "node/gateway/views/asset_access.h"
#include "node/gateway/views/statement_access.h"

namespace sanquan::node {

bool sees_stop(const StateSnapshot& state, const contracts::Stop& stop, const Viewer& viewer) {
    if (!stop.statement.id().empty()) {
        return sees_statement(state, stop.statement, viewer);
    }
    const auto subject = contracts::find_subject(*state.view, stop.target);
    return viewer.sees_everything || viewer.organisation == stop.by ||
           has_role(state, viewer.organisation, wire::LEADING_GROUP) ||
           (subject && (viewer.organisation == subject->organisation ||
                        viewer.organisation == subject->seller ||
                        sees_any_asset(state, {subject->asset}, viewer))) ||
           contracts::load_stop_case(*state.view, stop.case_key).appeal().by() ==
               viewer.organisation;
}

boost::json::object stop_json(const StateSnapshot& state, const contracts::Context& context,
                              const contracts::Stop& stop, const Viewer& viewer) {
    boost::json::object shown{{"stop", stop.name}, {"kind", name_of(stop.kind)}};
    const wire::MakeStatement& terms = stop.statement.terms();
    if (!terms.form().empty()) {
        shown["form"] = terms.form();
    }
    if (stop.until_ms != contracts::kNoStopEnd) {
        shown["until_ms"] = std::to_string(stop.until_ms);
    }
    if (!sees_stop(state, stop, viewer)) {
        return shown;
    }
    if (stop.kind == contracts::StopKind::kProhibition && terms.due_ms() != 0) {
        shown["due_ms"] = std::to_string(terms.due_ms());
    }
    if (!stop.by.empty()) {
        shown["by"] = stop.by;
        shown["since_ms"] = std::to_string(stop.since_ms);
        shown["reason"] = stop.reason;
        shown["evidence"] = to_hex(stop.evidence);
    }
    const wire::StopCaseRecord stop_case = contracts::load_stop_case(*state.view, stop.case_key);
    if (const auto* appeal = contracts::open_appeal(*state.view, context, stop, stop_case)) {
        shown["appeal"] = to_json(*appeal);
    }
    if (stop_case.decision().upheld() && stop.since_ms <= stop_case.upheld_ms()) {
        shown["decision"] = to_json(stop_case.decision());
    }
    return shown;
}

}  // namespace sanquan::node
