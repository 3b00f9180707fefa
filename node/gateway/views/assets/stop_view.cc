#include "node/gateway/views/assets/stop_view.h"

#include <boost/json/array.hpp>
#include <string>

#include "contracts/core/records.h"
#include "contracts/policy/statement_stops.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/stop_cases.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/stop_keys.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/access/statement_access.h"
#include "node/gateway/access/stop_access.h"
#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

// BOUND: /v1/records pages through the rest.
constexpr std::size_t kAppealsShownMax = 100;

void add_own_appeal(const ReadView& view, const contracts::Context& context,
                    const contracts::Stop& stop, const Viewer& viewer, boost::json::object& shown) {
    shown["may_appeal"] =
        viewer.organisation != stop.by && is_affected(view, asked_by(context, viewer), stop) &&
        require_own_appeal_left(view, context, stop, viewer.organisation).passed();
    const wire::StopCaseRecord stop_case = contracts::load_stop_case(view, stop.case_key);
    const wire::StopAppeal* first = contracts::open_appeal(view, context, stop, stop_case);
    const auto own = own_appeal_against(view, stop, viewer);
    if (first != nullptr && own && own->time_ms() >= first->time_ms()) {
        shown["own_appeal"] = to_json(*own);
    }
}

}  // namespace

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
    if (context.has(contracts::Change::kEachPartyAppeals)) {
        add_own_appeal(*state.view, context, stop, viewer, shown);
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
    const bool reads_case = answers_appeals(state, context, stop, viewer) ||
                            may_read(state, stop.case_key, viewer).has_value();
    if (const auto* appeal = contracts::open_appeal(*state.view, context, stop, stop_case)) {
        // SECURITY: a form may be readable by every member, and an appellant may be a customer.
        shown["appeal"] =
            reads_case
                ? to_json(*appeal)
                : boost::json::object{{"decide_by_ms", std::to_string(appeal->decide_by_ms())}};
    }
    if ((reads_case || own_appeal_against(*state.view, stop, viewer)) &&
        stop_case.decision().upheld() && stop.since_ms <= stop_case.upheld_ms()) {
        shown["decision"] = to_json(stop_case.decision());
    }
    return shown;
}

void add_open_appeals(const LedgerService& ledger, const StateSnapshot& state,
                      const contracts::Context& context, const contracts::Stop& stop,
                      const Viewer& viewer, boost::json::object& shown) {
    const wire::StopCaseRecord stop_case = contracts::load_stop_case(*state.view, stop.case_key);
    const wire::StopAppeal* first = contracts::open_appeal(*state.view, context, stop, stop_case);
    // SECURITY: the first appellant reads the case, but must not learn who else is a customer.
    if (first == nullptr || !context.has(contracts::Change::kEachPartyAppeals) ||
        !(answers_appeals(state, context, stop, viewer) ||
          oversees(state, shape_of(stop.case_key), viewer))) {
        return;
    }
    const Bytes prefix = keys::stop_appeal(stop.case_key, "");
    const auto records = read_range(ledger, prefix, {}, kAppealsShownMax).records;
    boost::json::array appeals;
    appeals.push_back(
        to_json(*first));  // it has no record of its own if it is older than the upgrade
    wire::StopAppeal appeal;
    for (const auto& [key, value] : records) {
        if (appeal.ParseFromString(value) && appeal.time_ms() >= first->time_ms() &&
            appeal.by() != first->by()) {
            appeals.push_back(to_json(appeal));
        }
    }
    shown["appeals"] = std::move(appeals);
    if (records.size() == kAppealsShownMax) {
        shown["more_appeals_key"] = prefix;
    }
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
