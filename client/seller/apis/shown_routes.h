// GET /v1/routes/ASSET?listing=LISTING: the parameters of an API, for those who may read its listing. Blocks; any thread.
#pragma once

#include <filesystem>

#include "client/seller/apis/route_guide.h"
#include "client/seller/ledger_link.h"

namespace sanquan::seller {

// A visitor gets the routes of an open, public listing. A member that signs gets all routes of an asset that was ever listed.
// kBadRequest, kForbidden, kAuthenticationFailed, kApiNotServed, kLedgerUnavailable.
Result<ServerResponse> answer_routes(const ServerRequest& request,
                                     const std::filesystem::path& folder, const Chain& chain,
                                     LedgerLink& ledger);

}  // namespace sanquan::seller
