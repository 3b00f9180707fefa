// Finds out which member signed a request to the portal. Any thread.
//
// Requests are signed as for a node (docs/openapi.yaml), or below /sellers/ as for a delivery service.
#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "client/portal/node_forwarder.h"
#include "client/portal/portal_extension.h"
#include "ledger/crypto/signature.h"
#include "ledger/model/chain.h"

namespace sanquan::portal {

// What the sender of a request signs.
Bytes make_request_message(const Chain& chain, const ServerRequest& request,
                           const std::string& time_ms);

// Whether `key` has signed the request as for a node, within a minute of now. kAuthenticationRequired, kAuthenticationFailed.
Status verify_signed_request(const Chain& chain, const ServerRequest& request,
                             const PublicKey& key);

// The id of the key that the request claims to be signed with, or an empty text.
std::string claimed_key_id(const ServerRequest& request);

class PortalMembers {
  public:
    explicit PortalMembers(const Chain& chain) : chain_(chain) {}

    // Asks the ledger each time, so a removed key is shut out at once. It fails as above, or as the nodes do.
    Result<PortalMember> identify(const ServerRequest& request, NodeForwarder& nodes);

    // The signer's organisation if its key was identified in the last minute, or an empty text. It is only for limits.
    std::string recognise(const ServerRequest& request);

  private:
    struct Known {
        std::string organisation;
        PublicKey key;
        std::chrono::steady_clock::time_point until;
    };

    [[nodiscard]] Status verify_either(const ServerRequest& request, const PublicKey& key) const;

    Chain chain_;
    std::mutex mutex_;
    std::map<std::string, Known> known_;
};

}  // namespace sanquan::portal
