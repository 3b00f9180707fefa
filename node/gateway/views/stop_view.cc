#include "node/gateway/views/stop_view.h"

#include <string>

#include "contracts/policy/statement_stops.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/policy/subjects.h"
#include "ledger/codec/json_format.h"
#include "node/gateway/views/asset_access.h"
#include "node/gateway/views/record_access.h"
#include "node/gateway/views/statement_access.h"

namespace sanquan::node {

bool sees_stop(const StateSnapshot& state, const contracts::Stop& stop, const Viewer& viewer) {
    if (!stop.statement.id().empty()) {
        return sees_statement(state, stop.statement, viewer) ||
               (!stop.heir.empty() && sees_any_asset(state, {stop.heir}, viewer));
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
    const bool reads_case =
        viewer.organisation == stop.by || may_read(state, stop.case_key, viewer).has_value() ||
        contracts::is_impartial_office(*state.view, context, stop.statement, viewer.organisation);
    if (const auto* appeal = contracts::open_appeal(*state.view, context, stop, stop_case)) {
        // SECURITY: a form may be readable by every member, and an appellant may be a customer.
        shown["appeal"] =
            reads_case
                ? to_json(*appeal)
                : boost::json::object{{"decide_by_ms", std::to_string(appeal->decide_by_ms())}};
    }
    if (reads_case && stop_case.decision().upheld() && stop.since_ms <= stop_case.upheld_ms()) {
        shown["decision"] = to_json(stop_case.decision());
    }
    return shown;
}

void add_stop_end(const StateSnapshot& state, const wire::StatementRecord& statement,
                  boost::json::object& shown) {
    const ReadView& view = *state.view;
    const contracts::Context context = next_block_context(state);
    if (!context.has(contracts::Change::kStopsEnd) ||
        !is_live(contracts::statement_status(view, state.time, statement))) {
        return;
    }
    const contracts::StopEffect effect = contracts::stop_effect(view, context, statement);
    const std::uint64_t until = effect == contracts::StopEffect::kNone
                                    ? contracts::kNoStopEnd
                                    : contracts::stop_end(view, context, statement, effect);
    if (until != contracts::kNoStopEnd) {
        shown["stop_ends_ms"] = std::to_string(until);
    }
}

}  // namespace sanquan::node
