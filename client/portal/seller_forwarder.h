// Forwards a browser's request to the service of a seller or a host, because a browser cannot pin a TLS key.
//
// grammar: METHOD /sellers/ORGANISATION TARGET, where TARGET is what the service gets and what the user signed.
// It holds no keys, and keeps no more of a file in memory than one piece. One thread uses it at a time.
#pragma once

#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/portal/node_forwarder.h"
#include "client/support/http/loopback.h"
#include "client/trade/seller_link.h"

namespace sanquan::portal {

constexpr std::string_view kSellersPath = "/sellers/";

struct SellerTarget {
    // The request's target begins with kSellersPath.
    explicit SellerTarget(const ServerRequest& request);

    [[nodiscard]] bool is_upload() const;
    [[nodiscard]] bool moves_file() const;

    std::string organisation;
    std::string target;
};

class SellerForwarder {
  public:
    // For this machine's user, who may connect wherever a buyer's command would.
    SellerForwarder() = default;
    // For strangers. It connects only to public addresses and to `listed` ones, and never through a web proxy.
    explicit SellerForwarder(std::vector<AddressRange> listed) : listed_(std::move(listed)) {}

    // `nodes` tell the service's address and TLS key. Nothing in the request can choose another.
    void forward(const ServerRequest& request, NodeForwarder& nodes, LocalConnection& browser);
    // The same for a target that begins with seller::kOpenPath. The ledger names the service.
    void forward_open(const ServerRequest& request, NodeForwarder& nodes, LocalConnection& browser);
    // Whether an upload would reach the host. kNoService, kForbidden, and the codes of trade::seller_failure.
    Status probe_host(const std::string& host, NodeForwarder& nodes, const std::stop_token& stop);

  private:
    // `own_headers` are added to a file's.
    Status relay(const trade::Service& service, const client::HttpRequest& request,
                 LocalConnection& browser, const HeaderMap& own_headers = {});
    Status relay_open(const ServerRequest& request, NodeForwarder& nodes, LocalConnection& browser);
    void confine(CurlRequest& aimed, CurlHooks& hooks) const;

    std::optional<std::vector<AddressRange>> listed_;
    Curl curl_;
};

}  // namespace sanquan::portal
