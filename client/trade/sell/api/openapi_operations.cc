#include "client/trade/sell/api/openapi_operations.h"

#include <algorithm>
#include <cstddef>
#include <set>
#include <tuple>
#include <utility>

#include "client/import/catalogues/text.h"
#include "client/lib/call_headers.h"
#include "client/lib/route_path.h"
#include "client/lib/take_text.h"
#include "client/trade/sell/api/redactor.h"
#include "ledger/base/text.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kApiOperationsMax = 5'000;
constexpr std::size_t kApiPathBytesMax = 512;

// The ways to log in, of which one is enough. Each needs all of its schemes.
std::vector<std::vector<OpenApiNode>> logins_of(const OpenApiNode& root,
                                                const OpenApiNode& operation) {
    constexpr std::size_t kSchemesMax = 8;
    const OpenApiNode schemes = root.text("swagger").empty()
                                    ? root.child("components").child("securitySchemes")
                                    : root.child("securityDefinitions");
    std::vector<std::vector<OpenApiNode>> logins;
    for (const auto* way :
         (operation.value("security").is_array() ? operation : root).items("security")) {
        if (way->is_object() && way->get_object().size() <= kSchemesMax) {
            auto& login = logins.emplace_back();
            for (const auto& scheme : way->get_object()) {
                login.push_back(schemes.child(scheme.key()));
            }
        }
    }
    return logins;
}

bool is_beyond_headers(const std::vector<OpenApiNode>& login) {
    return std::ranges::any_of(login, [](const OpenApiNode& scheme) {
        return scheme.text("in") == "query" || scheme.text("type") == "mutualTLS";
    });
}

bool only_streams(const OpenApiNode& operation) {
    const auto types = operation.child("responses").child("200").members("content");
    const auto produced = operation.items("produces");
    return operation.child("responses").child("101").exists() ||
           (types.size() == 1 && types.front()->key().starts_with("text/event-stream")) ||
           (produced.size() == 1 &&
            scalar_text(*produced.front()).starts_with("text/event-stream"));
}

std::string lost_reference_text(const Language& language, const OpenApiNode& node) {
    return language.say("{0} is not in this document; bundle it into one file",
                        "本文档中没有 {0}；请先将文档合并为一个文件", node.lost_reference());
}

std::string obstacle_of(const Language& language, const OpenApiNode& root,
                        const ApiOperation& operation) {
    const TypedRoute& route = operation.route;
    if (route.method != "GET" && route.method != "POST") {
        return language.say("only GET and POST can be sold", "只能出售 GET 和 POST 接口");
    }
    if (!check_name(route.path, kApiPathBytesMax) || !client::RoutePath::parse(route.path)) {
        return language.say("a path must have the form /stations/{id}, with at most 8 parameters",
                            "路径须形如 /stations/{id}，且参数不超过 8 个");
    }
    std::vector<OpenApiNode> parts = operation.parameters();
    parts.push_back(operation.node);
    for (const OpenApiNode& part : parts) {
        if (!part.lost_reference().empty()) {
            return lost_reference_text(language, part);
        }
        if (part.text("in") == "path" && part.text("style") == "matrix") {
            return language.say("a value in a path cannot have semicolons", "路径参数不能包含分号");
        }
        if (route.method == "GET" &&
            (part.text("in") == "body" ? part : part.child("requestBody")).is("required")) {
            return language.say("a GET call cannot have a body", "GET 调用不能带请求正文");
        }
    }
    for (const OpenApiNode* part : {&operation.node, &operation.path_item}) {
        if (const auto urls = server_urls(*part); !urls.empty() && urls != server_urls(root)) {
            return language.say(
                "it has a server of its own; if --url reaches it, give it with --route",
                "该接口另有服务器；若可经 --url 访问，请用 --route 指定");
        }
    }
    if (const auto logins = logins_of(root, operation.node);
        !logins.empty() && std::ranges::all_of(logins, is_beyond_headers)) {
        return language.say(
            "it needs a key in the query or a client certificate, and `serve` adds only headers",
            "该接口要求查询参数中的密钥或客户端证书，而 `serve` 只能附加请求头");
    }
    return only_streams(operation.node)
               ? language.say("it streams, and only whole answers are sold",
                              "该接口为流式应答，而只有完整的应答才能出售")
               : "";
}

// The plainest routes choose first, so that they get the shortest names.
void name_operations(std::vector<ApiOperation>& operations, const RouteTargets& known) {
    std::vector<ApiOperation*> order;
    for (ApiOperation& operation : operations) {
        if (operation.obstacle.empty()) {
            order.push_back(&operation);
        }
    }
    std::ranges::sort(order, {}, [](const ApiOperation* one) {
        return std::tuple(one->route.method, std::ranges::count(one->route.path, '/'),
                          one->route.path);
    });
    RouteTargets taken = known;
    for (ApiOperation* operation : order) {
        TypedRoute& route = operation->route;
        const auto same =
            std::ranges::find(known, route.target(), &RouteTargets::value_type::second);
        route.name = same != known.end()
                         ? same->first
                         : make_route_name(route, operation->node.text("operationId"), taken);
        taken.emplace(route.name, route.target());
    }
}

// A blank would end the path in a route's line.
std::string path_without_blanks(std::string_view path) {
    path = path.substr(0, kApiPathBytesMax + 1);
    return path.find(' ') == std::string_view::npos ? std::string(path)
                                                    : client::escape_invisible(path, " ");
}

}  // namespace

std::vector<OpenApiNode> ApiOperation::parameters() const {
    std::vector<OpenApiNode> all;
    std::set<std::pair<std::string, std::string>> seen;
    for (const OpenApiNode* owner : {&node, &path_item}) {
        for (const auto* item : owner->items("parameters")) {
            if (OpenApiNode one = node.at(*item);
                seen.emplace(one.text("name"), one.text("in")).second) {
                all.push_back(std::move(one));
            }
        }
    }
    return all;
}

std::vector<std::string> server_urls(const OpenApiNode& node) {
    if (!node.text("swagger").empty()) {
        return {"//" + node.text("host") + node.text("basePath")};
    }
    std::vector<std::string> urls;
    for (const auto* item : node.items("servers")) {
        const OpenApiNode server = node.at(*item);
        const std::string pattern = server.text("url");
        std::string& url = urls.emplace_back();
        for (std::string_view rest = pattern; !rest.empty() && url.size() <= kApiPathBytesMax;) {
            url += client::take_until(rest, "{");
            url += server.child("variables").child(client::take_until(rest, "}")).text("default");
        }
        // "v2" and "./v2" are relative paths. "rain.corp/v2" is a host whose author left out the scheme.
        url.erase(0, url.starts_with("./") ? 1 : 0);
        const std::string first = url.substr(0, url.find('/'));
        const bool is_version = first.starts_with('v') &&
                                first.find_first_not_of("0123456789.", 1) == std::string::npos;
        if (!first.empty() && first != "localhost" &&
            (is_version || first.find_first_of(".:") == std::string::npos)) {
            url.insert(url.begin(), '/');
        }
    }
    return urls;
}

std::string path_of_url(const std::string& url) {
    const std::size_t slashes = url.find("//");
    return url.substr(
        std::min(url.find('/', slashes == std::string::npos ? 0 : slashes + 2), url.size()));
}

Result<std::vector<ApiOperation>> read_operations(const Language& language, const OpenApiNode& root,
                                                  const std::string& base,
                                                  const RouteTargets& known) {
    std::vector<ApiOperation> operations;
    if (!root.value("paths").is_object()) {
        return operations;
    }
    for (const auto& entry : root.value("paths").get_object()) {
        const OpenApiNode item =
            entry.key().starts_with("x-") ? root.at({}) : root.at(entry.value());
        const std::string path = path_without_blanks(base + std::string(entry.key()));
        if (!item.lost_reference().empty()) {
            operations.push_back(
                {{"", "*", path}, item, item, lost_reference_text(language, item)});
        }
        for (const char* method :
             {"GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS", "TRACE"}) {
            if (const OpenApiNode node = item.child(imports::forms::lower_case(method));
                node.exists()) {
                operations.push_back({{"", method, path}, node, item});
                operations.back().obstacle = obstacle_of(language, root, operations.back());
            }
        }
        if (operations.size() > kApiOperationsMax) {
            return fail(Code::kTooLong,
                        language.say("the document has more than 5,000 operations; give the routes "
                                     "with --route alone",
                                     "文档中的接口超过 5,000 个；请改为只用 --route 指定路由"));
        }
    }
    name_operations(operations, known);
    return operations;
}

std::vector<std::string> missing_headers(const OpenApiNode& root, const ApiOperation& operation,
                                         const std::string& header_lines) {
    const std::string supplied = '\n' + imports::forms::lower_case(header_lines);
    std::set<std::string> missing;
    const auto demand = [&](const OpenApiNode& part) {
        const std::string place = part.text("in");
        const char* fixed = place == "cookie" ? "Cookie" : "Authorization";
        const std::string name = place == "header" ? part.text("name") : fixed;
        const std::string lower = imports::forms::lower_case(name);
        if (supplied.find('\n' + lower + ':') == std::string::npos &&
            !client::is_passed_request_header(name) &&
            !imports::forms::is_among(lower, {"accept", "content-type", "content-length",
                                              "idempotency-key", "x-sanquan-buyer"})) {
            missing.insert(name);
        }
    };
    for (const auto& login : logins_of(root, operation.node)) {
        if (!is_beyond_headers(login)) {
            missing.clear();
            std::ranges::for_each(login, demand);
            if (missing.empty()) {
                break;
            }
        }
    }
    for (const OpenApiNode& parameter : operation.parameters()) {
        if (parameter.is("required") &&
            imports::forms::is_among(parameter.text("in"), {"header", "cookie"})) {
            demand(parameter);
        }
    }
    return {missing.begin(), missing.end()};
}

std::vector<std::string> extra_answer_headers(const ApiOperation& operation) {
    std::vector<std::string> names;
    for (const auto* answer : operation.node.members("responses")) {
        for (const auto* header : operation.node.at(answer->value()).members("headers")) {
            const std::string name(header->key().substr(0, kApiPathBytesMax));
            const std::string lower = imports::forms::lower_case(name);
            const bool is_paging =
                lower.find("next") != std::string::npos || lower.find("page") != std::string::npos;
            if (answer->key().starts_with('2') && client::may_pass_to_buyer(name) &&
                !client::is_usual_answer_header(name) && (is_paging || !names_a_secret(name))) {
                names.push_back(name);
            }
        }
    }
    return names;
}

}  // namespace sanquan::trade
