// Reads the key of a role's record. Pure.
#pragma once

#include <optional>
#include <string>

#include "ledger/codec/operations_party.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan {

// The grant that writes the record at `key`, without its term and lead.
inline std::optional<wire::GrantRole> role_of_key(const std::string& key) {
    const std::string path = key.substr(key.find('/') + 1);
    const std::string scope = key.substr(key.rfind('/') + 1);
    wire::GrantRole grant;
    grant.set_organisation(path.substr(0, path.find('/')));
    for (int role = 1; role <= wire::Role_MAX; ++role) {
        grant.set_role(static_cast<wire::Role>(role));
        if (key == keys::role(grant.organisation(), grant.role())) {
            return grant;
        }
        if (key != keys::role(grant.organisation(), grant.role(), scope)) {
            continue;
        }
        if (grant.role() != wire::SERVICE_PROVIDER) {
            grant.set_sector(scope);
            return grant;
        }
        for (int kind = 1; kind <= wire::ProviderKind_MAX; ++kind) {
            grant.set_provider_kind(static_cast<wire::ProviderKind>(kind));
            if (keys::word(grant.provider_kind()) == scope) {
                return grant;
            }
        }
    }
    return std::nullopt;
}

}  // namespace sanquan
