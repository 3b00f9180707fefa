// The salt of a desensitised file, from `asset desensitise` until `sell` takes it over.
// SECURITY: buyers get this salt. With the raw file's own, they could guess what was masked and test the guess.
#pragma once

#include <filesystem>
#include <string>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::trade {

// `folder` is a service's, and `plain` the file's unsalted fingerprint in hexadecimal. A repeat gets the same salt.
Result<Bytes> keep_output_salt(const std::filesystem::path& folder, const std::string& asset,
                               const std::string& plain);

// Empty if there is none. An operator also finds that of an owner in the same profile.
Bytes load_output_salt(const std::filesystem::path& folder, const std::string& asset,
                       const std::string& plain);

}  // namespace sanquan::trade
