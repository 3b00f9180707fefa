// EndHosting 结束托管: a seller leaves its host, or the host drops it. Orders and licences run on, so each asset is marked as
// undeliverable until another server has it.
#include <algorithm>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/rights/stops/delivery_stops.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/hosting_keys.h"

namespace sanquan::contracts {
namespace {

const std::string& leaving_seller(const wire::EndHosting& operation, const Context& context) {
    return operation.seller().empty() ? context.sender : operation.seller();
}

void end_one_hosting(Overlay& overlay, const Context& context, const Hosting& hosting) {
    const Bytes key = keys::hosted(hosting.host, hosting.asset, hosting.seller);
    auto hosted = load_existing<wire::HostedRecord>(overlay, key);
    hosted.set_ended_ms(context.time.value);
    store(overlay, key, hosted);

    if (context.has(Change::kDatesAndWeeks)) {  // an earlier mark keeps its time
        clear_undeliverable(overlay, context, hosting.asset, hosting.seller);
    }
    wire::UndeliverableRecord mark;
    mark.set_since_ms(context.time.value);
    store(overlay, keys::undeliverable(hosting.asset, hosting.seller), mark);
}

}  // namespace

Verdict EndHostingContract::preflight(const Operation& /*operation*/, const Context& /*context*/) {
    return kPass;
}

Verdict EndHostingContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string& seller = leaving_seller(operation, context);
    const auto chosen = chosen_host(view, seller);
    const bool may_end =
        chosen && (context.sender == seller || context.sender == chosen->host()) &&
        (operation.asset().empty() || std::ranges::count(chosen->assets(), operation.asset()) > 0);
    if (!may_end) {
        return refuse(Code::kNotHosted, {fact("sender", context.sender)});
    }
    // A frozen seller may take its data back, but a frozen host changes nothing for others.
    return context.sender == seller ? kPass : require_active(view, context, context.sender);
}

Outcome EndHostingContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const std::string& seller = leaving_seller(operation, context);
    const auto chosen = chosen_host(overlay, seller);
    wire::HostRecord rest;
    rest.set_host(chosen->host());
    for (const std::string& asset : chosen->assets()) {
        if (operation.asset().empty() || operation.asset() == asset) {
            end_one_hosting(overlay, context, {chosen->host(), seller, asset});
        } else {
            rest.add_assets(asset);
        }
    }
    if (rest.assets().empty()) {
        overlay.erase(keys::host_of(seller));
    } else {
        store(overlay, keys::host_of(seller), rest);
    }
    return {seller, {fact("host", rest.host())}};
}

}  // namespace sanquan::contracts
