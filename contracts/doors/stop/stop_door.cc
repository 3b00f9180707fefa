// Trade or use is stopped: a stop gets a term and is not repeated at will, an answer waits for an office, and whatever
// stops an order stops every other way to trade the asset.
#include "contracts/core/explain.h"
#include "contracts/doors/doors.h"
#include "contracts/doors/stop/guards.h"

namespace sanquan::contracts {

Verdict pass_stop_door(Passage& passage) {
    SANQUAN_TRY_PASS(passage.each<tables::Statement>(stop_door::guard_statement));
    SANQUAN_TRY_PASS(passage.each<tables::Review>(stop_door::guard_review));
    SANQUAN_TRY_PASS(passage.each<tables::Asset>(stop_door::guard_asset));
    SANQUAN_TRY_PASS(passage.each<tables::Grant>(stop_door::guard_grant));
    SANQUAN_TRY_PASS(passage.each<tables::Listing>(stop_door::guard_listing));
    return passage.each<tables::Order>(stop_door::guard_stopped_order);
}

}  // namespace sanquan::contracts
