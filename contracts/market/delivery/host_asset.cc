// HostAsset 委托托管交付: a seller lets a host deliver one asset. contracts/gate/hosting.h says what that means.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/rights/stops/delivery_stops.h"
#include "ledger/model/hosting_keys.h"

namespace sanquan::contracts {

Verdict HostAssetContract::preflight(const Operation& operation, const Context& /*context*/) {
    return operation.host().empty() ? refuse(Code::kMissingField, {fact("field", "host")}) : kPass;
}

Verdict HostAssetContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_registered(view, operation.host()));
    return may_begin_hosting(view, context, {operation.host(), context.sender, operation.asset()});
}

Outcome HostAssetContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    Outcome outcome{operation.asset(), {fact("host", operation.host())}};
    if (is_agreed(overlay, {operation.host(), context.sender, operation.asset()})) {
        return outcome;
    }
    wire::HostRecord chosen = *or_blank(chosen_host(overlay, context.sender));
    chosen.set_host(operation.host());
    insert_ascending(*chosen.mutable_assets(), operation.asset());
    store(overlay, keys::host_of(context.sender), chosen);

    wire::HostedRecord hosted;
    hosted.set_host(operation.host());
    hosted.set_asset(operation.asset());
    hosted.set_seller(context.sender);
    hosted.set_since_ms(context.time.value);
    store(overlay, keys::hosted(operation.host(), operation.asset(), context.sender), hosted);

    // The mark was about the server before this one.
    note_service_resumed(overlay, context, context.sender);
    clear_undeliverable(overlay, context, operation.asset(), context.sender);
    return outcome;
}

}  // namespace sanquan::contracts
