// The HTTP gateway: /v1 of docs/openapi.yaml on the client port, over TLS 1.3.
//
// Owns its threads; asks the node through LedgerService only. Constructed after the service is
// ready; at the end first stop(), then the service drops the replies that it owes, then the gateway
// is destroyed. Everything from outside is bounded by GatewayLimits and limits.h.
#pragma once

#include <cstdint>
#include <memory>

#include "ledger/base/result.h"
#include "node/gateway/http/gateway_config.h"
#include "node/ledger_service.h"

namespace sanquan::node {

class Gateway {
  public:
    // Listens at once; kAddressInUse, kKeyInvalid, kBadConfig.
    static Result<std::unique_ptr<Gateway>> start(GatewayConfig config, LedgerService& ledger);
    // Stops and closes every connection; the service must still be there.
    ~Gateway();
    Gateway(const Gateway&) = delete;
    Gateway& operator=(const Gateway&) = delete;

    // Lets what is being answered go out, for a second at most, then serves nobody any more and joins the threads; replies that
    // come from now on go nowhere. May be called twice.
    void stop();

    [[nodiscard]] std::uint16_t port() const;

  private:
    struct Parts;
    explicit Gateway(std::unique_ptr<Parts> parts);
    std::unique_ptr<Parts> parts_;
};

}  // namespace sanquan::node
