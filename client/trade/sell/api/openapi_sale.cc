#include "client/trade/sell/api/openapi_sale.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cstddef>
#include <set>
#include <tuple>
#include <utility>

#include "client/import/catalogues/text.h"
#include "client/lib/route_path.h"
#include "client/lib/take_text.h"
#include "client/support/visible.h"
#include "client/trade/sell/api/api_sale.h"
#include "client/trade/sell/api/openapi_guide.h"
#include "client/trade/sell/sale_note.h"
#include "ledger/base/number.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kApiDescriptionBytesMax = 2'000;
// BOUND: escaped once more, the facts must fit into the sale's note.
constexpr std::size_t kDocumentFactsBytesMax = 400U << 10U;

// `number` is 0 for an operation that cannot be sold.
bool is_picked_by(const std::string& pick, const ApiOperation& operation, std::size_t number) {
    std::string_view rest = pick;
    const auto first = parse_whole<std::size_t>(client::take_until(rest, "-"));
    const auto last = pick.find('-') == std::string::npos ? first : parse_whole<std::size_t>(rest);
    if (first && last) {
        return number != 0 && *first <= number && number <= *last;
    }
    // A path alone never sells the POST that changes what its GET reads.
    return pick == operation.route.target() || "GET " + pick == operation.route.target() ||
           pick == operation.node.text("operationId") ||
           (number != 0 && (pick == "all" || pick == "全部"));
}

std::vector<std::string> words_of_picks(std::string_view picks) {
    std::vector<std::string> words;
    for (std::string& word : imports::forms::split(picks, {",", "，", "、", " ", "\t"})) {
        if (word.starts_with('/') && !words.empty() &&
            std::ranges::all_of(words.back(), [](char one) { return one >= 'A' && one <= 'Z'; })) {
            words.back() += ' ' + word;
        } else {
            words.push_back(std::move(word));
        }
    }
    return words;
}

class DocumentSale {
  public:
    DocumentSale(const Session& session, const OpenApiNode& root, const Sale& recalled)
        : session_(session), root_(root), recalled_(recalled) {}

    Status read(const SellingParty& party, SaleOptions& options) {
        SANQUAN_TRY_ASSIGN(api_, chosen_api_text(session_, party, recalled_));
        if (!api_.url.empty()) {
            SANQUAN_TRY_ASSIGN(const auto served, seller::open_api(party.folder, api_));
            header_lines_ = served.header_lines;
        }
        redactor_.add_secrets(header_lines_);
        auto urls = server_urls(root_);
        const std::string base =
            place_base(party, urls.empty() ? "" : path_of_url(urls.front()), options);
        urls.push_back(api_.url);
        for (const std::string& url : urls) {
            redactor_.add_host_of(url);
            redactor_.add_path(path_of_url(url));
        }
        SANQUAN_TRY_ASSIGN(operations_, read_operations(session_, root_, base, api_.routes));
        for (const ApiOperation& operation : operations_) {
            redactor_.add_path(
                operation.route.path.substr(std::min(base.size(), operation.route.path.size())));
        }
        for (ApiOperation& operation : operations_) {
            const std::string summary = operation.node.text("summary");
            operation.route.about = redactor_.public_text(
                summary.empty() ? operation.node.text("description") : summary, kApiAboutBytesMax);
        }
        return {};
    }

    Status choose_routes(const RoutePicker& picker, SaleOptions& options) {
        const bool has_picks = recalled_.options.pick.is_stated;
        const bool has_typed = recalled_.options.route.is_stated;
        if (!has_picks && !has_typed && !api_.routes.empty()) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(auto routes,
                           typed_routes(session_, has_typed ? recalled_.options.route.text : ""));
        if (has_picks || !has_typed) {
            SANQUAN_TRY_ASSIGN(const std::string picks,
                               has_picks&& recalled_.options.pick.text != "?"
                                   ? Result<std::string>(recalled_.options.pick.text)
                                   : picker(operations_));
            SANQUAN_TRY_ASSIGN(const auto picked, picked_routes(session_, operations_, picks));
            for (const TypedRoute& route : picked) {
                if (std::ranges::count(routes, route.target(), &TypedRoute::target) == 0) {
                    routes.push_back(route);
                }
            }
        }
        for (const ApiOperation& operation : operations_) {
            if (!operation.obstacle.empty() &&
                imports::forms::is_among(recalled_.options.pick.text, {"all", "全部"})) {
                session_.warn(visible(session_.say("{0} is left out: {1}", "未包含 {0}：{1}",
                                                   operation.route.target(), operation.obstacle)));
            }
        }
        std::vector<std::string> lines;
        for (TypedRoute& route : routes) {
            if (const ApiOperation* operation = find(route.target());
                operation != nullptr && route.about.empty()) {
                route.about = operation->route.about;
            }
            api_.routes[route.name] = route.target();
            lines.push_back(route.line());
        }
        options.route.set(fmt::format("{}", fmt::join(lines, "\n")));
        return {};
    }

    // A registered asset keeps its words.
    void describe_asset(SaleOptions& options) const {
        const SaleOptions& known = recalled_.options;
        for (const auto& [option, is_known, bytes_max] :
             {std::tuple{&options.title, known.title.is_set || known.title_zh.is_set,
                         kApiAboutBytesMax},
              {&options.description, known.description.is_set || known.description_zh.is_set,
               kApiDescriptionBytesMax}}) {
            const std::string words =
                redactor_.public_text(root_.child("info").text(option->name), bytes_max);
            if (recalled_.file.asset.empty() && !is_known &&
                !imports::forms::is_among(
                    words, {"", "FastAPI", "OpenAPI definition", "Api Documentation"})) {
                option->set(words);
            }
        }
    }

    [[nodiscard]] boost::json::object facts() const {
        seller::RouteGuides guides;
        std::set<std::string> headers;
        for (const auto& [name, target] : api_.routes) {
            const ApiOperation* operation = find(target);
            if (operation == nullptr) {
                session_.warn(visible(session_.say("{0}: the document does not describe {1}.",
                                                   "{0}：文档中没有 {1}。", name, target)));
                continue;
            }
            guides[name] = make_route_guide(root_, *operation, redactor_);
            const auto extra = extra_answer_headers(*operation);
            headers.insert(extra.begin(), extra.end());
        }
        boost::json::object facts = seller::route_guides_json(guides);
        const auto unsold = unsold_paths();
        facts["unsold_paths"] = boost::json::array(unsold.begin(), unsold.end());
        facts["answer_headers"] = boost::json::array(headers.begin(), headers.end());
        return facts;
    }

    [[nodiscard]] std::vector<RouteFinding> findings() const {
        std::vector<RouteFinding> found;
        for (const auto& [name, target] : api_.routes) {
            const ApiOperation* operation = find(target);
            if (operation == nullptr || api_.url.empty()) {
                continue;
            }
            if (operation->node.child("responses").child("202").exists()) {
                found.push_back(
                    {name, "deferred",
                     session_.say(
                         "it may answer 202, which is charged; be sure to sell the route that "
                         "gives the result",
                         "该接口可能返回 202 并照常计费；请确认同时出售了获取结果的路由")});
            }
            for (const std::string& header : missing_headers(root_, *operation, header_lines_)) {
                found.push_back(
                    {name, "header",
                     session_.say("it demands the header {0}, which buyers cannot send; put it "
                                  "into --header-file",
                                  "该接口要求请求头 {0}，而买方无法发送；请将其写入 --header-file",
                                  header)});
            }
        }
        return found;
    }

  private:
    // The document's base path joins a new --url that has no path. It is returned if the seller's routes have it instead.
    std::string place_base(const SellingParty& party, std::string base,
                           SaleOptions& options) const {
        base.erase(base.find_last_not_of('/') + 1);
        if (base.empty() || path_of_url(api_.url).size() > 1) {
            return {};
        }
        for (const auto& [name, target] : api_.routes) {
            if (target.find(' ' + base + '/') != std::string::npos &&
                !root_.child("paths").child(target.substr(target.find(' ') + 1)).exists()) {
                return base;
            }
        }
        const auto served = seller::load_api_text(party.folder, recalled_.file.asset);
        if (options.url.is_set && !api_.url.ends_with('/') &&
            (!served || served->url != api_.url)) {
            options.url.text += base;
            session_.warn(session_.say(
                "The document puts {0} before each path. If your service does not, end --url with "
                "a slash.",
                "文档在各路径前加有 {0}。若本方服务没有此前缀，请在 --url 末尾加斜杠。",
                visible(base)));
        }
        return {};
    }

    [[nodiscard]] const ApiOperation* find(const std::string& target) const {
        const auto found = std::ranges::find(
            operations_, target, [](const ApiOperation& one) { return one.route.target(); });
        return found == operations_.end() ? nullptr : &*found;
    }

    // SECURITY: otherwise a buyer of /stations/{id} could reach /stations/export.
    [[nodiscard]] std::set<std::string> unsold_paths() const {
        std::set<std::string> sold;
        std::set<std::string> open_methods;
        for (const auto& [name, target] : api_.routes) {
            sold.insert(target);
            if (target.find('{') != std::string::npos) {
                open_methods.insert({"*", target.substr(0, target.find(' '))});
            }
        }
        std::set<std::string> paths;
        for (const ApiOperation& operation : operations_) {
            const TypedRoute& route = operation.route;
            if (open_methods.contains(route.method) && !sold.contains(route.target()) &&
                client::RoutePath::parse(route.path)) {
                paths.insert(route.path);
            }
        }
        return paths;
    }

    const Session& session_;
    const OpenApiNode& root_;
    const Sale& recalled_;
    seller::ApiText api_;
    std::string header_lines_;
    Redactor redactor_;
    std::vector<ApiOperation> operations_;
};

}  // namespace

Result<std::vector<TypedRoute>> picked_routes(const Language& language,
                                              const std::vector<ApiOperation>& operations,
                                              std::string_view picks) {
    std::set<const ApiOperation*> picked;  // in the document's order
    for (const std::string& pick : words_of_picks(picks)) {
        const bool is_name = std::ranges::any_of(
            operations, [&pick](const ApiOperation& one) { return one.route.name == pick; });
        bool is_known = false;
        std::size_t count = 0;
        for (const ApiOperation& operation : operations) {
            const std::size_t number = operation.obstacle.empty() ? ++count : 0;
            if (is_name ? operation.route.name != pick : !is_picked_by(pick, operation, number)) {
                continue;
            }
            if (number == 0) {
                return fail(Code::kBadRequest,
                            operation.route.target() + ": " + operation.obstacle);
            }
            is_known = true;
            picked.insert(&operation);
        }
        if (!is_known) {
            return fail(Code::kBadRequest,
                        language.say("the document has no route '{0}'; --pick '?' lists its routes",
                                     "文档中没有路由“{0}”；可用 --pick '?' 列出全部路由", pick));
        }
    }
    if (picked.empty() || picked.size() > kApiRoutesMax) {
        return fail(Code::kBadRequest,
                    language.say("pick 1 to 32 routes, not {0}; --pick '?' lists them",
                                 "请选择 1 至 32 条路由，现为 {0} 条；可用 --pick '?' 列出全部路由",
                                 picked.size()));
    }
    std::vector<TypedRoute> routes;
    routes.reserve(picked.size());
    for (const ApiOperation* operation : picked) {
        routes.push_back(operation->route);
    }
    return routes;
}

Status take_openapi(const Session& session, const SellingParty& party, const RoutePicker& picker,
                    Sale& sale) {
    if (!sale.options.openapi.is_set && !sale.options.pick.is_set) {
        return {};
    }
    Sale recalled = sale;
    SANQUAN_TRY(recall_sale(session, party, {}, recalled));
    if (!recalled.options.openapi.is_set) {
        return fail(Code::kBadRequest, session.say("--pick needs --openapi FILE",
                                                   "--pick 须与 --openapi 文件 同时使用"));
    }
    SANQUAN_TRY_ASSIGN(const auto document, load_openapi(session, recalled.options.openapi.text));
    const OpenApiNode root(document);
    DocumentSale reader(session, root, recalled);
    SANQUAN_TRY(reader.read(party, sale.options));
    SANQUAN_TRY(reader.choose_routes(picker, sale.options));
    reader.describe_asset(sale.options);
    sale.options.openapi_facts.set(boost::json::serialize(reader.facts()));
    if (sale.options.openapi_facts.text.size() > kDocumentFactsBytesMax) {
        return too_many_parameters(session);
    }
    sale.findings = reader.findings();
    std::error_code ignored;
    sale.options.openapi.set(
        std::filesystem::absolute(recalled.options.openapi.text, ignored).string());
    sale.options.pick.clear();
    return {};
}

}  // namespace sanquan::trade
