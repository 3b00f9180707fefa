// Where the calls of an asset go: apis/ASSET.toml in the service's folder. Any thread.
//
// `sanquan sell --api` writes it, people may edit it, and `sanquan serve` reads it. Nothing in it reaches the ledger.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/seller/calls/meter_ledger.h"

namespace sanquan::seller {

constexpr std::string_view kApisFolder = "apis";
// In the table of success marks: the key for all other routes, and the value for a route without a mark.
constexpr const char* kEveryRoute = "*";
constexpr const char* kNoSuccessMark = "none";

// As it is written. Relative files count from the folder apis.
struct ApiText {
    std::string url;
    std::string header_file;
    std::string ca_file;
    std::string timeout;
    std::map<std::string, std::string> routes;  // "METHOD /PATH" by name
    // Whether an answer with neither a length nor chunks is sold. Files of earlier releases do not say, which allows it.
    std::optional<bool> allow_cut_answers = false;
    std::vector<std::string> unsold_paths = {};       // to which no path parameter may lead
    std::vector<std::string> answer_headers = {};     // that pass besides the usual ones
    std::vector<std::string> public_links = {};       // beginnings of links that pass unchanged
    std::map<std::string, std::string> success = {};  // "MEMBER=VALUE" by the route's name

    // Empty if the status alone decides.
    [[nodiscard]] std::string success_of(const std::string& route) const;

    bool operator==(const ApiText&) const = default;
};

// These two do not read the files.
bool has_served_api(const std::filesystem::path& folder, const std::string& asset);
std::size_t count_served_apis(const std::filesystem::path& folder);

// kApiNotServed; kBadApi, whose text quotes neither an address nor a secret.
Result<ApiText> load_api_text(const std::filesystem::path& folder, const std::string& asset);
// Checks the text, and reads the seller's secret headers. kBadApi.
Result<ServedApi> open_api(const std::filesystem::path& folder, const ApiText& text);

// Stands for the path on the ledger, in hexadecimal. It leaves out the host, so that a service can move.
std::string route_fingerprint(const ServedRoute& route);

// What the seller should know about its API files, by asset. Reads them all.
std::multimap<std::string, Error> find_api_warnings(const std::filesystem::path& folder);

Status save_api_text(const std::filesystem::path& folder, const std::string& asset,
                     const ApiText& text);

}  // namespace sanquan::seller
