#include "client/seller/apis/served_apis.h"

#include <fmt/core.h>

#include <algorithm>
#include <array>

#include "client/lib/call_headers.h"
#include "client/lib/call_protocol.h"
#include "client/lib/take_text.h"
#include "client/lib/toml_text.h"
#include "client/seller/storage/samples.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/base/text.h"
#include "ledger/codec/invisible_cause.h"
#include "ledger/codec/toml_parser.h"
#include "ledger/crypto/digest.h"
#include "ledger/display/time_text.h"

namespace sanquan::seller {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kApiFileBytesMax = 1U << 20U;
constexpr std::size_t kHeaderFileBytesMax = 64U << 10U;
constexpr std::string_view kHeaderFileMark = "\xEF\xBB\xBF";

using ApiKey = std::pair<std::string_view, std::string ApiText::*>;
constexpr std::array<ApiKey, 4> kApiKeys{{{"url", &ApiText::url},
                                          {"header_file", &ApiText::header_file},
                                          {"ca_file", &ApiText::ca_file},
                                          {"timeout", &ApiText::timeout}}};

using ApiList = std::pair<std::string_view, std::vector<std::string> ApiText::*>;
constexpr std::array<ApiList, 3> kApiLists{{{"unsold_paths", &ApiText::unsold_paths},
                                            {"answer_headers", &ApiText::answer_headers},
                                            {"public_links", &ApiText::public_links}}};

// The service sets these itself, or takes them from the buyer.
constexpr auto kReservedHeaders = std::to_array<std::string_view>(
    {"accept", "accept-encoding", "connection", "content-length", "content-type", "expect", "host",
     "idempotency-key", "transfer-encoding", "upgrade", "x-sanquan-buyer"});

fs::path api_file(const fs::path& folder, const std::string& asset) {
    return folder / kApisFolder / (asset + ".toml");
}

std::vector<std::string> served_api_assets(const fs::path& folder) {
    std::vector<std::string> assets;
    std::error_code error;
    for (fs::directory_iterator entry(folder / kApisFolder, error);
         !error && entry != fs::directory_iterator(); entry.increment(error)) {
        if (entry->path().extension() == ".toml") {
            assets.push_back(entry->path().stem().string());
        }
    }
    return assets;
}

bool read_api_key(std::string_view key, const toml::node& node, ApiText& text) {
    const auto* known = std::ranges::find(kApiKeys, key, &ApiKey::first);
    const auto* list = std::ranges::find(kApiLists, key, &ApiList::first);
    if ((key == "routes" || key == "success") && node.is_table()) {
        auto& table = key == "routes" ? text.routes : text.success;
        for (const auto& [name, route] : *node.as_table()) {
            table[std::string(name.str())] = route.value_or(std::string());
        }
        return std::ranges::none_of(table, [](const auto& one) { return one.second.empty(); });
    }
    if (key == "allow_cut_answers" && node.is_boolean()) {
        text.allow_cut_answers = node.value<bool>();
    } else if (known != kApiKeys.end() && node.is_string()) {
        text.*known->second = node.value_or(std::string());
    } else if (list != kApiLists.end() && node.is_array()) {
        for (const toml::node& entry : *node.as_array()) {
            (text.*list->second).push_back(entry.value_or(std::string()));
        }
    } else {
        return false;
    }
    return true;
}

// Containers have names such as weather_api, which RFC 3986 allows although the ledger does not.
std::optional<client::HostPort> parse_inner_place(const std::string& text) {
    std::string strict = text;
    std::ranges::replace(strict, '_', 'x');
    auto place = client::parse_host_port(strict);
    if (place && strict != text) {
        place->host = text.substr(0, place->host.size());
    }
    return place;
}

// Returns the URL's path, which stands before that of every route.
Result<std::string> read_api_url(std::string_view url, ServedApi& api) {
    if (!url.empty() && !check_name(url, url.size())) {
        return fail(Code::kBadApi, "the url holds a blank or an invisible character; type it anew");
    }
    const std::string_view scheme = client::take_until(url, "://");
    const std::string host(url.substr(0, url.find('/')));
    std::string path(url.substr(host.size()));
    api.origin.is_tls = scheme == "https";
    auto place = parse_inner_place(host);
    if (!place) {
        place = parse_inner_place(host + (api.origin.is_tls ? ":443" : ":80"));
    }
    if (!place || (!api.origin.is_tls && scheme != "http") ||
        path.find_first_of(" ?#{}") != std::string::npos) {
        return fail(Code::kBadApi, "write the url as http://HOST:PORT/PATH or https://HOST/PATH");
    }
    api.origin.place = *place;
    api.header_lines = "Host: " + host + "\r\n";
    return path.erase(path.find_last_not_of('/') + 1);
}

bool is_header_line(std::string_view line) {
    const std::string name = client::lower_ascii(line.substr(0, line.find(':')));
    // A no-break space after the colon would become part of the secret.
    return !name.empty() && name.size() < line.size() &&
           line.find("\u00A0") == std::string_view::npos && client::is_visible_ascii(name) &&
           std::ranges::count(kReservedHeaders, name) == 0 &&
           std::ranges::none_of(line, [](unsigned char c) { return c < ' ' && c != '\t'; });
}

Status load_secret_headers(const fs::path& file, ServedApi& api) {
    const auto content = read_whole_file(file, kHeaderFileBytesMax);
    std::error_code unknown;
    const fs::perms others = fs::perms::group_all | fs::perms::others_all;
    if (!content || (fs::status(file, unknown).permissions() & others) != fs::perms::none) {
        return fail(Code::kBadApi, "the header file must exist, and only its owner may read it");
    }
    std::string_view rest = *content;
    rest.remove_prefix(rest.starts_with(kHeaderFileMark) ? kHeaderFileMark.size() : 0);
    const std::string_view whole = rest;
    for (unsigned number = 1; !rest.empty(); ++number) {
        std::string_view line = client::take_until(rest, "\n");
        line = client::without_blanks(line.substr(0, line.find_last_not_of('\r') + 1));
        if (line.empty()) {
            continue;
        }
        if (!is_header_line(line)) {
            const auto cause = find_invisible_cause(whole, number);
            return fail(Code::kBadApi,
                        fmt::format("line {} of the header file: {}", cause ? cause->line : number,
                                    cause ? cause->sentence
                                          : "write NAME: VALUE, with a name that `sanquan serve` "
                                            "does not set itself"));
        }
        api.header_lines.append(line).append("\r\n");
        api.fixed_headers.emplace_back(line.substr(0, line.find(':')));
    }
    return {};
}

Result<client::RoutePath> read_api_path(const std::string& base, std::string_view path) {
    return client::RoutePath::parse(path.starts_with('/') ? base + std::string(path) : "");
}

Status read_api_routes(const ApiText& text, const std::string& base, ServedApi& api) {
    std::vector<ServedRoute> known;
    for (const auto& [name, route] : text.routes) {
        std::string_view rest = route;
        const std::string method(client::take_until(rest, " "));
        if (method != "GET" && method != "POST") {
            return fail(Code::kBadApi,
                        "write each route as GET /PATH or POST /PATH, with one ordinary space");
        }
        SANQUAN_TRY_ASSIGN(auto path, read_api_path(base, rest));
        api.routes[name] = known.emplace_back(ServedRoute{method, std::move(path)});
        if (const std::string mark = text.success_of(name); !mark.empty()) {
            SANQUAN_TRY_ASSIGN(api.routes[name].success, SuccessMark::parse(mark));
        }
    }
    for (const std::string& unsold : text.unsold_paths) {
        auto path = read_api_path(base, unsold);
        if (!path) {
            return fail(Code::kBadApi, "unsold_paths: " + path.error().context);
        }
        known.push_back({"", *std::move(path)});
    }
    // SECURITY: sold routes are neighbours too, because a listing may offer only some of them.
    for (auto& [name, route] : api.routes) {
        for (const ServedRoute& other : known) {
            if ((other.method.empty() || other.method == route.method) &&
                route.path.may_stray_to(other.path)) {
                route.neighbours.push_back(other.path);
            }
        }
    }
    return {};
}

Status read_api_answers(const ApiText& text, ServedApi& api) {
    for (const auto& [name, mark] : text.success) {
        if (name != kEveryRoute && !text.routes.contains(name)) {
            return fail(Code::kBadApi,
                        fmt::format("a mark of success names the unknown route '{}'", name));
        }
    }
    if (!std::ranges::all_of(text.answer_headers, client::may_pass_to_buyer)) {
        return fail(Code::kBadApi,
                    "answer_headers takes names of headers, but none that steers a connection, a "
                    "login or a browser");
    }
    for (std::string_view link : text.public_links) {
        const std::string_view scheme = client::take_until(link, "://");
        if ((scheme != "http" && scheme != "https") || link.find('/') == std::string_view::npos) {
            return fail(Code::kBadApi,
                        "write each of public_links as https://HOST/ or https://HOST/PATH");
        }
    }
    api.allows_cut_answers = text.allow_cut_answers.value_or(true);
    api.answer_headers = text.answer_headers;
    api.public_links = text.public_links;
    return {};
}

}  // namespace

std::string ApiText::success_of(const std::string& route) const {
    const auto mark = success.find(success.contains(route) ? route : kEveryRoute);
    return mark == success.end() || mark->second == kNoSuccessMark ? "" : mark->second;
}

std::string route_fingerprint(const ServedRoute& route) {
    const std::vector<std::string> blanks(route.path.names().size(), "{}");
    return hash(HashAlgorithm::kSha256, {route.method, " ", route.path.fill(blanks)}).hex();
}

bool has_served_api(const fs::path& folder, const std::string& asset) {
    std::error_code absent;
    return is_plain_code(asset) && fs::exists(api_file(folder, asset), absent);
}

std::size_t count_served_apis(const fs::path& folder) { return served_api_assets(folder).size(); }

Result<ApiText> load_api_text(const fs::path& folder, const std::string& asset) {
    if (!has_served_api(folder, asset)) {
        return fail(Code::kApiNotServed);
    }
    const auto content = read_whole_file(api_file(folder, asset), kApiFileBytesMax);
    if (!content) {
        return fail(Code::kBadApi, "the API's file cannot be read");
    }
    const auto parsed = read_toml(*content);
    if (!parsed) {
        return fail(Code::kBadApi,
                    fmt::format("line {}: {}", parsed.error().line, parsed.error().discreet));
    }
    ApiText text;
    text.allow_cut_answers.reset();
    for (const auto& [key, node] : *parsed) {
        if (!read_api_key(key.str(), node, text)) {
            return fail(Code::kBadApi,
                        fmt::format("line {}: write url, header_file, ca_file and timeout in "
                                    "quotes, allow_cut_answers as true or false, and unsold_paths, "
                                    "answer_headers and public_links as lists, all above [routes]",
                                    node.source().begin.line));
        }
    }
    return text;
}

Result<ServedApi> open_api(const fs::path& folder, const ApiText& text) {
    ServedApi api;
    SANQUAN_TRY_ASSIGN(const std::string base, read_api_url(text.url, api));
    SANQUAN_TRY(read_api_routes(text, base, api));
    SANQUAN_TRY(read_api_answers(text, api));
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
        SANQUAN_TRY(load_secret_headers(folder / kApisFolder / text.header_file, api));
    }
    return api;
}

std::multimap<std::string, Error> find_api_warnings(const fs::path& folder) {
    std::multimap<std::string, Error> warnings;
    for (const std::string& asset : served_api_assets(folder)) {
        const auto text = load_api_text(folder, asset);
        const auto api = text ? open_api(folder, *text) : tl::unexpected(text.error());
        if (!api) {
            warnings.emplace(asset, api.error());
        } else if (!text->allow_cut_answers) {
            warnings.emplace(
                asset,
                Error{Code::kBadApi,
                      fmt::format("the API is served, but answers that may have been cut are "
                                  "charged. Begin apis/{}.toml with allow_cut_answers = false to "
                                  "withhold them, or with allow_cut_answers = true to go on",
                                  asset)});
        }
    }
    return warnings;
}

Status save_api_text(const fs::path& folder, const std::string& asset, const ApiText& text) {
    if (!is_plain_code(asset)) {
        return fail(Code::kBadRequest, "'" + asset + "' is not an asset code");
    }
    std::string content =
        "# Where the calls of this asset go. You may edit it: docs/reference/call-protocol.md.\n";
    for (const auto& [key, member] : kApiKeys) {
        if (!(text.*member).empty()) {
            content += fmt::format("{} = {}\n", key, client::toml_quoted(text.*member));
        }
    }
    if (text.allow_cut_answers) {
        content += fmt::format("allow_cut_answers = {}\n", *text.allow_cut_answers);
    }
    for (const auto& [key, member] : kApiLists) {
        std::string lines;
        for (const std::string& entry : text.*member) {
            lines.append("  ").append(client::toml_quoted(entry)).append(",\n");
        }
        content += lines.empty() ? "" : fmt::format("{} = [\n{}]\n", key, lines);
    }
    content += "\n[routes]\n";
    for (const auto& [name, route] : text.routes) {
        content += client::toml_quoted(name) + " = " + client::toml_quoted(route) + '\n';
    }
    content += text.success.empty() ? "" : "\n[success]\n";
    for (const auto& [name, mark] : text.success) {
        content += client::toml_quoted(name) + " = " + client::toml_quoted(mark) + '\n';
    }
    SANQUAN_TRY(make_private_folder(folder / kApisFolder));
    return replace_file(api_file(folder, asset), content);
}

}  // namespace sanquan::seller
