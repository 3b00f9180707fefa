// OfferHosting 开通托管交付: an exchange or a platform company says where it delivers for others. Without that, no seller can name it.
#include <algorithm>
#include <string>
#include <string_view>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/governance/nodes.h"
#include "ledger/base/limits.h"
#include "ledger/model/hosting_keys.h"

namespace sanquan::contracts {
namespace {

// SECURITY: pages show it as a link.
Verdict check_portal_address(const std::string& portal) {
    constexpr std::string_view kScheme = "https://";
    SANQUAN_TRY_PASS(check_optional_name("portal", portal, limits::kNameBytesMax));
    const bool is_plain_url =
        portal.starts_with(kScheme) && portal.size() > kScheme.size() &&
        std::ranges::all_of(portal, [](char c) { return c > ' ' && c <= '~' && c != '@'; });
    return portal.empty() || is_plain_url ? kPass
                                          : refuse(Code::kBadText, {fact("field", "portal")},
                                                   {fact("address", "https://exchange.example")});
}

}  // namespace

Verdict OfferHostingContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.address().empty()) {
        return operation.tls_key().empty() && operation.portal().empty()
                   ? kPass
                   : refuse(Code::kMissingField, {fact("field", "address")});
    }
    SANQUAN_TRY_PASS(check_node_address(operation.address()));
    SANQUAN_TRY_PASS(check_digest("tls_key", operation.tls_key()));
    return check_portal_address(operation.portal());
}

Verdict OfferHostingContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    if (operation.address().empty()) {
        return kPass;
    }
    if (operation.sector().empty()) {
        return require_role(view, context, wire::EXCHANGE);
    }
    SANQUAN_TRY_PASS(require_sector(view, operation.sector()));
    return require_role(view, context, wire::PLATFORM_COMPANY, operation.sector());
}

Outcome OfferHostingContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const Bytes key = keys::host_service(context.sender);
    if (operation.address().empty()) {
        if (exists(overlay, key)) {
            overlay.erase(key);
        }
        return {context.sender, {}};
    }
    wire::HostServiceRecord offer;
    offer.mutable_service()->set_address(operation.address());
    offer.mutable_service()->set_tls_key(operation.tls_key());
    offer.mutable_service()->set_published_ms(context.time.value);
    offer.set_sector(operation.sector());
    offer.set_portal(operation.portal());
    store(overlay, key, offer);
    return {context.sender,
            {fact("address", operation.address()), hex_fact("tls_key", operation.tls_key())}};
}

}  // namespace sanquan::contracts
