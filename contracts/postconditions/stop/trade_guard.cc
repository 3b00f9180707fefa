// A new certificate does not shake off a statement that stops trade.
#include <string_view>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/postconditions/stop/guards.h"

namespace sanquan::contracts::stop_door {

Verdict check_inherited_stops(const Passage& passage, std::string_view code) {
    const ReadView& view = passage.overlay;
    if (!has_order_requirements(view, passage.context)) {
        return kPass;
    }
    const auto asset = peek_existing<tables::Asset>(view, code);
    return require_no_trade_stop(inherited_trade_stops(view, passage.context, code, *asset));
}

Verdict guard_asset(Passage& passage, const Written<wire::AssetRecord>& written) {
    if (!written.before || !written.after) {
        return kPass;
    }
    SANQUAN_TRY_PASS(guard_grading(passage, written));
    // The owners of a stopped asset could otherwise cancel it and have its content certified again.
    if (written.before->certificate().empty() && !written.after->certificate().empty()) {
        return check_inherited_stops(passage, written.id);
    }
    return passage.context.has(Change::kGateDecidesGiving) ? kPass
                                                           : check_sale_before_4(passage, written);
}

}  // namespace sanquan::contracts::stop_door
