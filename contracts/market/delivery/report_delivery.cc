// ReportDelivery: a seller's server or host says whether it can deliver an asset. The mark warns buyers and the seller, and
// pauses the weeks of subscribers (deposits/weeks.h).
#include <string>

#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/stops/delivery_stops.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict ReportDeliveryContract::preflight(const Operation& /*operation*/,
                                          const Context& /*context*/) {
    return kPass;
}

Verdict ReportDeliveryContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string& code = operation.asset();
    SANQUAN_TRY_PASS(require_asset(view, code));
    if (!operation.seller().empty() && operation.seller() != context.sender) {
        return require_hosting(view, context, {context.sender, operation.seller(), code});
    }
    const bool may_sell = share_of(*peek_asset(view, code), context.sender) > 0 ||
                          exists<tables::Right>(view, code, context.sender);
    return may_sell || !operation.failing()
               ? kPass
               : refuse(Code::kNotTheSeller, {fact("sender", context.sender)});
}

Outcome ReportDeliveryContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const std::string& seller = operation.seller().empty() ? context.sender : operation.seller();
    const Bytes key = keys::undeliverable(operation.asset(), seller);
    const auto earlier = peek<wire::UndeliverableRecord>(overlay, key);
    if (operation.failing()) {
        wire::UndeliverableRecord mark;
        mark.set_since_ms(earlier ? earlier->since_ms() : context.time.value);
        mark.set_edition(operation.edition());
        store(overlay, key, mark);
    } else {
        clear_undeliverable(overlay, context, operation.asset(), seller);
    }
    return {operation.asset(), {fact("failing", operation.failing() ? "yes" : "no")}};
}

}  // namespace sanquan::contracts
