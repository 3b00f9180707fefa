// The door "A right is given or used". Orders, grants, agreements, contributions and uses all pass the same guards.
#include "contracts/core/explain.h"
#include "contracts/postconditions/doors.h"
#include "contracts/postconditions/right/guards.h"

namespace sanquan::contracts {

Verdict pass_right_door(Passage& passage) {
    const auto guard_grant = [](Passage& through, const Written<wire::GrantRecord>& grant) {
        return grant.before ? right_door::guard_changed_grant(through, grant)
                            : right_door::guard_new_grant(through, grant);
    };
    SANQUAN_TRY_PASS(passage.each<tables::Listing>(right_door::guard_listing));
    SANQUAN_TRY_PASS(passage.each<tables::Order>(right_door::guard_ordered_right));
    SANQUAN_TRY_PASS(passage.each<tables::Grant>(guard_grant));
    SANQUAN_TRY_PASS(passage.each<tables::Use>(right_door::guard_use));
    SANQUAN_TRY_PASS(passage.each<tables::Meter>(right_door::guard_meter));
    SANQUAN_TRY_PASS(passage.each<tables::Channel>(right_door::guard_channel));
    return passage.each<tables::Dataset>(right_door::note_narrowed_access);
}

}  // namespace sanquan::contracts
