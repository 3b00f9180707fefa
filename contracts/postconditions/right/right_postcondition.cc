// The postcondition "A right is given or used". Orders, grants, agreements, contributions and uses all pass the same guards.
#include "contracts/core/explain.h"
#include "contracts/postconditions/postconditions.h"
#include "contracts/postconditions/right/guards.h"

namespace sanquan::contracts {

Verdict check_right_postcondition(WriteSet& writes) {
    const auto guard_grant = [](WriteSet& same, const Written<wire::GrantRecord>& grant) {
        return grant.before ? right_postcondition::guard_changed_grant(same, grant)
                            : right_postcondition::guard_new_grant(same, grant);
    };
    SANQUAN_TRY_PASS(writes.each<tables::Listing>(right_postcondition::guard_listing));
    SANQUAN_TRY_PASS(writes.each<tables::Order>(right_postcondition::guard_ordered_right));
    SANQUAN_TRY_PASS(writes.each<tables::Grant>(guard_grant));
    SANQUAN_TRY_PASS(writes.each<tables::Use>(right_postcondition::guard_use));
    SANQUAN_TRY_PASS(writes.each<tables::Meter>(right_postcondition::guard_meter));
    SANQUAN_TRY_PASS(writes.each<tables::Channel>(right_postcondition::guard_channel));
    return writes.each<tables::Dataset>(right_postcondition::note_narrowed_access);
}

}  // namespace sanquan::contracts
