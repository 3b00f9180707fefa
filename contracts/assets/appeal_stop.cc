// AppealStop 对停止措施申诉: an affected party asks for a decision on a stop. The stop goes on meanwhile, but a
// prohibition lapses unless it is upheld in time. Each party has its own appeal, and one decision answers all
// that are open. Silence lifts nothing that was upheld, because a party could otherwise send one friend after another.
#include "contracts/assets/appeal_stop.h"

#include <algorithm>

#include "contracts/assets/edition_stops.h"
#include "contracts/assets/named_stops.h"
#include "contracts/assets/revocation_stops.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/policy/statement_stops.h"
#include "contracts/policy/stop_cases.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {

Verdict AppealStopContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_reason(operation.reason()));
    return check_digest("evidence", operation.evidence());
}

Verdict AppealStopContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const auto stop = find_stop(view, context, operation.subject());
    if (!stop) {
        const auto revocation = operation.subject().starts_with(keys::revocation(""))
                                    ? peek<wire::RevocationRecord>(view, operation.subject())
                                    : nullptr;
        return revocation ? refuse(Code::kAppealEnded, {fact("now", context.time)},
                                   {fact("before", TimeMs{revocation->final_ms()})})
                          : refuse_unknown_stop(operation.subject());
    }
    return check_stop_appeal(view, context, *stop);
}

Verdict check_stop_appeal(const ReadView& view, const Context& context, const Stop& stop) {
    const Fact named = fact("stop", stop.name);
    if (context.sender == stop.by || !is_affected(view, context, stop)) {
        return refuse(Code::kStopAppellant, {named, fact("sender", context.sender)},
                      {fact("sender", "an owner, an operator, a licensee or the party concerned"),
                       fact("command", "sanquan stops list --of YOUR-ASSET")});
    }
    return require_own_appeal_left(view, context, stop, context.sender);
}

Outcome AppealStopContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    return record_stop_appeal(overlay, context, *find_stop(overlay, context, operation.subject()),
                              operation.reason(), operation.evidence());
}

Outcome record_stop_appeal(Overlay& overlay, const Context& context, const Stop& stop,
                           const std::string& reason, const Bytes& evidence) {
    wire::StopCaseRecord stop_case = load_stop_case(overlay, stop.case_key);
    const wire::StopAppeal* first = open_appeal(overlay, context, stop, stop_case);
    const TimeMs decide_by =
        first != nullptr ? TimeMs{first->decide_by_ms()}
                         : add_periods(overlay, context.chain.profile, context.time,
                                       parameter(overlay, context, Parameter::kStopAppealPeriods));
    // The appeal goes on whatever becomes of the heir.
    const std::string name = name_without_heir(stop);
    Outcome outcome{name, {fact("decide_by", decide_by)}};
    if (stop.kind == StopKind::kRevocation) {
        await_revocation_decision(overlay, context, stop);
    }
    if ((stop.kind == StopKind::kProhibition || stop.kind == StopKind::kPendingAnswer) &&
        !is_upheld_now(context, stop, stop_case)) {
        if (stop_case.ends_ms() == 0) {
            stop_case.set_since_ms(context.time.value);
            stop_case.set_ends_ms(decide_by.value);
        }
        stop_case.set_ends_ms(std::min(stop_case.ends_ms(), decide_by.value));
        stop_case.set_released_ms(stop.until_ms == kNoStopEnd ? 0 : stop.until_ms);
        outcome.facts.push_back(fact("lapses", TimeMs{stop_case.ends_ms()}));
    }
    wire::StopAppeal appeal;
    appeal.set_by(context.sender);
    appeal.set_stop(name);
    appeal.set_reason(reason);
    appeal.set_evidence(evidence);
    appeal.set_time_ms(context.time.value);
    appeal.set_decide_by_ms(decide_by.value);
    if (context.has(Change::kEachPartyAppeals)) {
        store(overlay, keys::stop_appeal(stop.case_key, context.sender), appeal);
    }
    if (first == nullptr) {
        *stop_case.mutable_appeal() = appeal;
    }
    store(overlay, stop.case_key, stop_case);
    if (stop.kind == StopKind::kEdition) {
        show_edition_appeal(overlay, context, stop);
    }
    return outcome;
}

}  // namespace sanquan::contracts
