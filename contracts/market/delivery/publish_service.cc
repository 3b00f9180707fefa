// PublishService: where buyers download the sender's files, and the TLS key by which they know its server.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/governance/nodes.h"
#include "contracts/rights/stops/delivery_stops.h"
#include "ledger/model/delivery_keys.h"

namespace sanquan::contracts {

Verdict PublishServiceContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.address().empty()) {
        return operation.tls_key().empty()
                   ? kPass
                   : refuse(Code::kMissingField, {fact("field", "address")});
    }
    SANQUAN_TRY_PASS(check_node_address(operation.address()));
    return check_digest("tls_key", operation.tls_key());
}

Verdict PublishServiceContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    return stage.operation.address().empty() ? kPass : require_no_host(view, stage.context.sender);
}

Outcome PublishServiceContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::service(context.sender);
    if (operation.address().empty()) {
        if (exists(overlay, key)) {
            overlay.erase(key);
            note_service_withdrawn(overlay, context, context.sender);
        }
        return {context.sender, {}};
    }
    wire::ServiceRecord service;
    service.set_address(operation.address());
    service.set_tls_key(operation.tls_key());
    service.set_published_ms(context.time.value);
    store(overlay, key, service);
    note_service_resumed(overlay, context, context.sender);
    return {context.sender,
            {fact("address", operation.address()), hex_fact("tls_key", operation.tls_key())}};
}

}  // namespace sanquan::contracts
