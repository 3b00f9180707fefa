// What the operator of a host chooses. Any thread.
//
// grammar: FOLDER/quotas.toml   lines of SELLER = "50GB", for the sellers whose quota is not the usual one
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "ledger/base/result.h"

namespace sanquan::seller {

struct HostSettings {
    std::uint64_t quota_bytes = 0;
    std::string store = {};  // of files.toml; empty: the service's folder
    std::chrono::milliseconds keep_after_leaving = {};
};

// A whole number, perhaps with a unit from KB to TB. Units count in 1,024s, as Windows shows them.
std::optional<std::uint64_t> parse_byte_count(std::string_view text);

// It checks the whole file. kBadFileList names the line, but never a seller.
Result<std::uint64_t> load_quota(const std::filesystem::path& folder, const HostSettings& settings,
                                 const std::string& seller);

}  // namespace sanquan::seller
