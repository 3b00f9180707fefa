// What clients and contracts must agree on when offices review the routes of an API. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ledger/model/chain.h"

namespace sanquan {

constexpr std::string_view kApiRouteForm = "api-route";

// Extends the digest of asset_as_seen.h by the ids of the routes' statements, oldest first.
inline Digest routes_as_seen(const Chain& chain, Digest seen,
                             const std::vector<std::string>& statements) {
    for (const std::string& id : statements) {
        seen = hash(chain.content_hash(), {seen.view(), id});
    }
    return seen;
}

}  // namespace sanquan
