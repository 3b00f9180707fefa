// The file with an S3 store's keys, in the forms that docs/reference/delivery-protocol.md lists. Any thread.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "ledger/base/result.h"
#include "ledger/crypto/secret.h"

namespace sanquan::seller {

struct StoreCredentials {
    SecretBytes keys;           // ACCESS_KEY:SECRET_KEY
    std::string session_token;  // of temporary credentials
};

// Both fail with kStoreUnavailable, in words that quote neither the path nor the content.
Result<StoreCredentials> parse_store_credentials(std::string_view text);
Result<StoreCredentials> load_store_credentials(const std::filesystem::path& file);

}  // namespace sanquan::seller
