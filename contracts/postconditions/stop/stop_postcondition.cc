// Trade or use is stopped: a stop gets a term and is not repeated at will, and an answer waits for an office.
#include "contracts/core/explain.h"
#include "contracts/postconditions/doors.h"
#include "contracts/postconditions/stop/clock_guard.h"
#include "contracts/postconditions/stop/guards.h"
#include "contracts/postconditions/stop/revocation_guard.h"

namespace sanquan::contracts {

Verdict pass_stop_door(Passage& passage) {
    SANQUAN_TRY_PASS(passage.each<tables::Statement>(stop_door::guard_statement));
    SANQUAN_TRY_PASS(passage.each<tables::Review>(stop_door::guard_review));
    SANQUAN_TRY_PASS(stop_door::guard_revocations(passage));
    SANQUAN_TRY_PASS(stop_door::guard_editions(passage));
    SANQUAN_TRY_PASS(stop_door::guard_hosts(passage));
    SANQUAN_TRY_PASS(stop_door::keep_clocks(passage));
    SANQUAN_TRY_PASS(passage.each<tables::Asset>(stop_door::guard_asset));
    return passage.context.has(Change::kGateDecidesGiving)
               ? kPass
               : stop_door::check_trade_before_4(passage);
}

}  // namespace sanquan::contracts
