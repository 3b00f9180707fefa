// AppealStop 对停止措施申诉: an affected party asks for a decision on a stop. The stop goes on meanwhile, but a
// prohibition lapses unless it is upheld in time.
#include <algorithm>

#include "contracts/assets/named_stops.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/policy/statement_stops.h"
#include "contracts/policy/stop_cases.h"
#include "ledger/model/policy_keys.h"

namespace sanquan::contracts {

Verdict AppealStopContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_reason(operation.reason()));
    return check_digest("evidence", operation.evidence());
}

Verdict AppealStopContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const auto stop = find_stop(view, context, operation.subject());
    if (!stop) {
        return refuse_unknown_stop(operation.subject());
    }
    const Fact named = fact("stop", stop->name);
    if (context.sender == stop->by || !is_affected(view, context, *stop)) {
        return refuse(Code::kStopAppellant, {named, fact("sender", context.sender)},
                      {fact("sender", "an owner, an operator, a licensee or the party concerned"),
                       fact("command", "sanquan stops list --of YOUR-ASSET")});
    }
    const wire::StopCaseRecord stop_case = load_stop_case(view, stop->case_key);
    if (const wire::StopAppeal* appeal = open_appeal(view, context, *stop, stop_case)) {
        return refuse(Code::kStopAppealed, {named},
                      {fact("decide_by", TimeMs{appeal->decide_by_ms()})});
    }
    if (stop->since_ms <= stop_case.upheld_ms() &&
        context.time.value < stop_case.upheld_until_ms()) {
        return refuse(Code::kStopAppealed, {named, fact("upheld", "yes")},
                      {fact("not_before", TimeMs{stop_case.upheld_until_ms()})});
    }
    return kPass;
}

Outcome AppealStopContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const Stop stop = *find_stop(overlay, context, operation.subject());
    const TimeMs decide_by =
        add_periods(overlay, context.chain.profile, context.time,
                    parameter(overlay, context, Parameter::kStopAppealPeriods));
    // The appeal goes on whatever becomes of the heir.
    const std::string name = stop.heir.empty() ? stop.name : keys::statement(stop.statement.id());
    Outcome outcome{name, {fact("decide_by", decide_by)}};
    wire::StopCaseRecord stop_case = load_stop_case(overlay, stop.case_key);
    if (stop.kind == StopKind::kProhibition || stop.kind == StopKind::kPendingAnswer) {
        if (stop_case.ends_ms() == 0) {
            stop_case.set_since_ms(context.time.value);
            stop_case.set_ends_ms(decide_by.value);
        }
        stop_case.set_ends_ms(std::min(stop_case.ends_ms(), decide_by.value));
        stop_case.set_released_ms(stop.until_ms == kNoStopEnd ? 0 : stop.until_ms);
        outcome.facts.push_back(fact("lapses", TimeMs{stop_case.ends_ms()}));
    }
    wire::StopAppeal& appeal = *stop_case.mutable_appeal();
    appeal.set_by(context.sender);
    appeal.set_stop(name);
    appeal.set_reason(operation.reason());
    appeal.set_evidence(operation.evidence());
    appeal.set_time_ms(context.time.value);
    appeal.set_decide_by_ms(decide_by.value);
    store(overlay, stop.case_key, stop_case);
    return outcome;
}

}  // namespace sanquan::contracts
