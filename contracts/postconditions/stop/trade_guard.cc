// A new certificate does not shake off a statement that stops trade.
#include <string_view>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/postconditions/stop/guards.h"

namespace sanquan::contracts::stop_postcondition {

Verdict check_inherited_stops(const WriteSet& writes, std::string_view code) {
    const ReadView& view = writes.overlay;
    if (!has_order_requirements(view, writes.context)) {
        return kPass;
    }
    const auto asset = peek_existing<tables::Asset>(view, code);
    return require_no_trade_stop(inherited_trade_stops(view, writes.context, code, *asset));
}

Verdict guard_asset(WriteSet& writes, const Written<wire::AssetRecord>& written) {
    if (!written.before || !written.after) {
        return kPass;
    }
    SANQUAN_TRY_PASS(guard_grading(writes, written));
    // The owners of a stopped asset could otherwise cancel it and have its content certified again.
    if (written.before->certificate().empty() && !written.after->certificate().empty()) {
        return check_inherited_stops(writes, written.id);
    }
    return writes.context.has(Change::kGateDecidesGiving) ? kPass
                                                          : check_sale_before_4(writes, written);
}

}  // namespace sanquan::contracts::stop_postcondition
