// Where the calls of an asset go: apis/ASSET.toml in the service's folder. Any thread.
//
// `sanquan sell --api` writes it, people may edit it, and `sanquan serve` reads it. Nothing in it reaches the ledger.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>

#include "client/seller/calls/meter_ledger.h"

namespace sanquan::seller {

constexpr std::string_view kApisFolder = "apis";

// As it is written. Relative files count from the folder apis.
struct ApiText {
    std::string url;
    std::string header_file;
    std::string ca_file;
    std::string timeout;
    std::map<std::string, std::string> routes;  // "METHOD /PATH" by name

    bool operator==(const ApiText&) const = default;
};

// These two do not read the files.
bool has_served_api(const std::filesystem::path& folder, const std::string& asset);
std::size_t count_served_apis(const std::filesystem::path& folder);

// kApiNotServed; kBadApi, whose text quotes neither an address nor a secret.
Result<ApiText> load_api_text(const std::filesystem::path& folder, const std::string& asset);
// Checks the text, and reads the seller's secret headers. kBadApi.
Result<ServedApi> open_api(const std::filesystem::path& folder, const ApiText& text);

Status save_api_text(const std::filesystem::path& folder, const std::string& asset,
                     const ApiText& text);

}  // namespace sanquan::seller
