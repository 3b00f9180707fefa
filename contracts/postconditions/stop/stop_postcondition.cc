// Trade or use is stopped: a stop gets a term and is not repeated at will, and an answer waits for an office.
#include "contracts/core/explain.h"
#include "contracts/postconditions/postconditions.h"
#include "contracts/postconditions/stop/clock_guard.h"
#include "contracts/postconditions/stop/guards.h"
#include "contracts/postconditions/stop/revocation_guard.h"

namespace sanquan::contracts {

Verdict check_stop_postcondition(WriteSet& writes) {
    SANQUAN_TRY_PASS(writes.each<tables::Statement>(stop_postcondition::guard_statement));
    SANQUAN_TRY_PASS(writes.each<tables::Review>(stop_postcondition::guard_review));
    SANQUAN_TRY_PASS(stop_postcondition::guard_revocations(writes));
    SANQUAN_TRY_PASS(stop_postcondition::guard_editions(writes));
    SANQUAN_TRY_PASS(stop_postcondition::guard_hosts(writes));
    SANQUAN_TRY_PASS(stop_postcondition::keep_clocks(writes));
    SANQUAN_TRY_PASS(writes.each<tables::Asset>(stop_postcondition::guard_asset));
    return writes.context.has(Change::kGateDecidesGiving)
               ? kPass
               : stop_postcondition::check_trade_before_4(writes);
}

}  // namespace sanquan::contracts
