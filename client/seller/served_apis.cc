#include "client/seller/served_apis.h"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <cctype>

#include "client/lib/call_protocol.h"
#include "client/lib/take_text.h"
#include "client/lib/toml_text.h"
#include "client/seller/samples.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/codec/toml_parser.h"
#include "ledger/display/time_text.h"

namespace sanquan::seller {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kApiFileBytesMax = 64U << 10U;

using ApiKey = std::pair<std::string_view, std::string ApiText::*>;
constexpr std::array<ApiKey, 4> kApiKeys{{{"url", &ApiText::url},
                                          {"header_file", &ApiText::header_file},
                                          {"ca_file", &ApiText::ca_file},
                                          {"timeout", &ApiText::timeout}}};

// The service sets these itself, or takes them from the buyer.
constexpr auto kReservedHeaders = std::to_array<std::string_view>(
    {"accept", "accept-encoding", "connection", "content-length", "content-type", "expect", "host",
     "idempotency-key", "transfer-encoding", "upgrade", "x-sanquan-buyer"});

fs::path api_file(const fs::path& folder, const std::string& asset) {
    return folder / kApisFolder / (asset + ".toml");
}

tl::unexpected<Error> bad_api_line(const toml::source_region& place) {
    return fail(Code::kBadApi,
                fmt::format("line {}: write url, header_file, ca_file, timeout and [routes], with "
                            "values in quotes",
                            std::max(place.begin.line, 1U)));
}

bool is_fixed_path(std::string_view path) {
    return client::is_visible_ascii(path) && path.find_first_of("?#") == std::string_view::npos;
}

// Returns the URL's path, which stands before that of every route.
Result<std::string> read_api_url(std::string_view url, ServedApi& api) {
    const std::string_view scheme = client::take_until(url, "://");
    const std::string host(url.substr(0, url.find('/')));
    std::string path(url.substr(host.size()));
    api.origin.is_tls = scheme == "https";
    auto place = client::parse_host_port(host);
    if (!place) {
        place = client::parse_host_port(host + (api.origin.is_tls ? ":443" : ":80"));
    }
    if (!place || (!api.origin.is_tls && scheme != "http") || !is_fixed_path(path)) {
        return fail(Code::kBadApi, "write the url as http://HOST:PORT/PATH or https://HOST/PATH");
    }
    api.origin.place = *place;
    api.header_lines = "Host: " + host + "\r\nAccept-Encoding: identity\r\n";
    return path.erase(path.find_last_not_of('/') + 1);
}

bool is_header_line(std::string_view line) {
    std::string name(line.substr(0, line.find(':')));
    std::ranges::transform(name, name.begin(),
                           [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    return !name.empty() && name.size() < line.size() && client::is_visible_ascii(name) &&
           std::ranges::count(kReservedHeaders, name) == 0 &&
           std::ranges::none_of(line, [](unsigned char c) { return c < ' '; });
}

Result<std::string> load_secret_headers(const fs::path& file) {
    const auto content = read_whole_file(file, kApiFileBytesMax);
    std::error_code unknown;
    const fs::perms others = fs::perms::group_all | fs::perms::others_all;
    if (!content || (fs::status(file, unknown).permissions() & others) != fs::perms::none) {
        return fail(Code::kBadApi, "the header file must exist, and only its owner may read it");
    }
    std::string lines;
    std::string_view rest = *content;
    for (int number = 1; !rest.empty(); ++number) {
        std::string_view line = client::take_until(rest, "\n");
        line.remove_suffix(line.ends_with('\r') ? 1 : 0);
        if (!line.empty() && !is_header_line(line)) {
            return fail(Code::kBadApi,
                        fmt::format("line {} of the header file: write NAME: VALUE, with a name "
                                    "that `sanquan serve` does not set itself",
                                    number));
        }
        lines.append(line).append(line.empty() ? "" : "\r\n");
    }
    return lines;
}

}  // namespace

bool has_served_api(const fs::path& folder, const std::string& asset) {
    std::error_code absent;
    return is_plain_code(asset) && fs::exists(api_file(folder, asset), absent);
}

std::size_t count_served_apis(const fs::path& folder) {
    std::size_t count = 0;
    std::error_code error;
    for (fs::directory_iterator entry(folder / kApisFolder, error);
         !error && entry != fs::directory_iterator(); entry.increment(error)) {
        count += entry->path().extension() == ".toml" ? 1U : 0U;
    }
    return count;
}

Result<ApiText> load_api_text(const fs::path& folder, const std::string& asset) {
    if (!has_served_api(folder, asset)) {
        return fail(Code::kApiNotServed);
    }
    const auto content = read_whole_file(api_file(folder, asset), kApiFileBytesMax);
    if (!content) {
        return fail(Code::kBadApi, "the API's file cannot be read");
    }
    const toml::parse_result parsed = toml::parse(*content);
    if (!parsed) {
        return bad_api_line(parsed.error().source());
    }
    ApiText text;
    for (const auto& [key, node] : parsed.table()) {
        const auto* known = std::ranges::find(kApiKeys, key.str(), &ApiKey::first);
        if (key == "routes" && node.is_table()) {
            for (const auto& [name, route] : *node.as_table()) {
                text.routes[std::string(name.str())] = route.value_or(std::string());
            }
        } else if (known != kApiKeys.end() && node.is_string()) {
            text.*known->second = node.value_or(std::string());
        } else {
            return bad_api_line(node.source());
        }
    }
    return text;
}

Result<ServedApi> open_api(const fs::path& folder, const ApiText& text) {
    ServedApi api;
    SANQUAN_TRY_ASSIGN(const std::string base, read_api_url(text.url, api));
    for (const auto& [name, route] : text.routes) {
        std::string_view path = route;
        const std::string method(client::take_until(path, " "));
        if ((method != "GET" && method != "POST") || !path.starts_with('/') ||
            !is_fixed_path(path)) {
            return fail(
                Code::kBadApi,
                "write each route as GET /PATH or POST /PATH, in ASCII and without a query");
        }
        api.routes[name] = {method, base + std::string(path)};
    }
    api.timeout = text.timeout.empty()
                      ? client::kCallTimeout
                      : std::chrono::milliseconds(parse_duration_ms(text.timeout).value_or(0));
    if (api.timeout.count() <= 0 || api.timeout > client::kCallTimeout) {
        return fail(Code::kBadApi, "write a timeout of at most 30s");
    }
    if (!text.ca_file.empty()) {
        api.origin.ca_file = (folder / kApisFolder / text.ca_file).string();
    }
    if (!text.header_file.empty()) {
        SANQUAN_TRY_ASSIGN(const auto lines,
                           load_secret_headers(folder / kApisFolder / text.header_file));
        api.header_lines += lines;
    }
    return api;
}

Status save_api_text(const fs::path& folder, const std::string& asset, const ApiText& text) {
    if (!is_plain_code(asset)) {
        return fail(Code::kBadRequest, "'" + asset + "' is not an asset code");
    }
    std::string content =
        "# Where the calls of this asset go. You may edit it: docs/DELIVERY.md.\n";
    for (const auto& [key, member] : kApiKeys) {
        if (!(text.*member).empty()) {
            content += fmt::format("{} = {}\n", key, client::toml_quoted(text.*member));
        }
    }
    content += "\n[routes]\n";
    for (const auto& [name, route] : text.routes) {
        content += client::toml_quoted(name) + " = " + client::toml_quoted(route) + '\n';
    }
    SANQUAN_TRY(make_private_folder(folder / kApisFolder));
    return replace_file(api_file(folder, asset), content);
}

}  // namespace sanquan::seller
