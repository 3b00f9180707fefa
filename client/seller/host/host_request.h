// What a seller asks of its host. docs/reference/delivery-protocol.md describes the protocol. Stateless; any thread.
//
// SECURITY: a download's signature covers neither method nor body. So each target has one method, and names its body's fingerprint.
#pragma once

#include <cstdint>
#include <string>

#include "client/seller/storage/uploads.h"
#include "client/support/http/request.h"

namespace sanquan::seller {

struct HostRequest {
    enum class Verb : std::uint8_t { kList, kFetch, kPiece, kSample, kRemove, kRemoveAll };

    Verb verb = Verb::kList;
    std::string seller = {};
    UploadPiece piece = {};  // its bytes are the request's
    std::string cursor = {};

    [[nodiscard]] bool adds() const { return verb == Verb::kPiece || verb == Verb::kSample; }
};

// The target begins with kUploadsPath. All names in the result are safe in a path. kBadRequest.
Result<HostRequest> parse_host_request(const ServerRequest& request);

}  // namespace sanquan::seller
