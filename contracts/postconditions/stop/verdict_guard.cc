// A negative review or a grading as core data is not repeated by an office alone once it was set aside.
#include "contracts/assets/named_stops.h"
#include "contracts/core/explain.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/postconditions/stop/guards.h"

namespace sanquan::contracts::stop_postcondition {

Verdict check_verdict_pause(const WriteSet& writes, ByteView case_key) {
    const TimeMs open{load_stop_case(writes.overlay, case_key).pause_until_ms()};
    if (writes.context.time >= open || has_group_signed(writes.overlay, writes.context)) {
        return kPass;
    }
    return refuse(Code::kStopRepeated, {fact("sender", writes.context.sender)},
                  {fact("not_before", open), deciders_fact(/*is_by_office=*/true)});
}

Verdict guard_review(WriteSet& writes, const Written<wire::ReviewRecord>& written) {
    return written.after && !written.after->passed()
               ? check_verdict_pause(writes, review_case_key(written.id))
               : kPass;
}

Verdict guard_grading(WriteSet& writes, const Written<wire::AssetRecord>& written) {
    return written.after->level() == wire::CORE && written.before->level() != wire::CORE
               ? check_verdict_pause(writes, grading_case_key(written.id))
               : kPass;
}

}  // namespace sanquan::contracts::stop_postcondition
