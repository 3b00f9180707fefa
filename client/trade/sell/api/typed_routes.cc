#include "client/trade/sell/api/typed_routes.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <utility>

#include "client/import/catalogues/text.h"
#include "client/lib/route_path.h"
#include "client/lib/take_text.h"
#include "ledger/base/text.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kApiRouteNameBytesMax = 64;

bool is_api_route_name(std::string_view name) {
    return !name.empty() && name.size() <= kApiRouteNameBytesMax && name.front() != '-' &&
           name.front() != '_' &&
           name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") == std::string::npos;
}

// "findByStatus" becomes "find-by-status".
std::string hyphenated(std::string_view words) {
    std::string name;
    int before = 0;
    for (const char one : words) {
        const int letter = static_cast<unsigned char>(one);
        if (std::isalnum(letter) != 0) {
            const bool begins_word = std::isalnum(before) == 0 ||
                                     (std::isupper(letter) != 0 && std::islower(before) != 0);
            name.append(begins_word && !name.empty() ? "-" : "")
                .push_back(static_cast<char>(std::tolower(letter)));
        }
        before = letter;
    }
    return name;
}

std::string singular_of(std::string word) {
    const auto ends_in = [&word](imports::forms::Words endings) {
        return std::ranges::any_of(endings,
                                   [&word](std::string_view end) { return word.ends_with(end); });
    };
    if (word.size() < 4 || !word.ends_with('s') ||
        ends_in({"ss", "us", "is", "ics", "news", "series", "species"})) {
        return word;
    }
    if (word.ends_with("ies") && !ends_in({"movies", "cookies"})) {
        return word.replace(word.size() - 3, 3, "y");
    }
    return word.erase(word.size() -
                      (ends_in({"sses", "xes", "ches", "shes", "buses", "tuses"}) ? 2 : 1));
}

// /stations/{id}/readings.json gives "station" and "readings".
std::vector<std::string> words_of_path(std::string_view path) {
    std::vector<std::string> words;
    for (const std::string& segment : imports::forms::split(client::decode_escapes(path), {"/"})) {
        if (segment.starts_with('{') && !words.empty()) {
            words.back() = singular_of(words.back());
        } else if (auto word = hyphenated(segment.substr(0, segment.find_first_of(".{")));
                   !word.empty()) {
            words.push_back(std::move(word));
        } else {
            words
                .clear();  // What stands before a Chinese word, such as /v1, does not name the route.
        }
    }
    return words;
}

bool take_example(std::string_view values, std::string_view body, seller::RouteGuide& guide) {
    const auto path = client::parse_path_values(client::take_until(values, "?"));
    if (!path || std::ssize(*path) !=
                     std::ranges::count(guide.parameters, "path", &seller::RouteParameter::place)) {
        return false;
    }
    for (std::size_t at = 0; at < guide.parameters.size(); ++at) {
        seller::RouteParameter& parameter = guide.parameters[at];
        if (at < path->size()) {
            parameter.example = (*path)[at];
        } else if (parameter.place == "query" && !parameter.is_required) {
            parameter.example.clear();
        }
    }
    for (std::string pair : imports::forms::split(values, {"&"})) {
        std::ranges::replace(pair, '+', ' ');
        std::string_view value = pair;
        const std::string name = client::decode_escapes(client::take_until(value, "="));
        guide.parameter(name, "query").example = client::decode_escapes(value);
    }
    if (!body.empty()) {
        guide.body_type = "application/json";
        guide.body_example = body;
    }
    return check_utf8(client::decode_escapes(values)) && (body.empty() || parse_strict_json(body));
}

}  // namespace

Result<std::vector<TypedRoute>> typed_routes(const Language& language, std::string_view lines) {
    std::vector<TypedRoute> routes;
    RouteTargets taken;
    while (!lines.empty()) {
        const std::string line(client::take_until(lines, "\n"));
        std::string_view rest = line;
        std::string_view method = client::take_until(rest, " ");
        const bool has_name = method.find('=') != std::string_view::npos;
        TypedRoute& route = routes.emplace_back();
        route.path = client::take_until(rest, " ");
        route.name = has_name ? std::string(client::take_until(method, "="))
                              : route.path.substr(route.path.rfind('/') + 1);
        route.method = method;
        route.about = rest;
        if (!has_name && !is_api_route_name(route.name) && route.path.starts_with('/')) {
            route.name = make_route_name(route, {}, taken);
        }
        if (!is_api_route_name(route.name) || !taken.emplace(route.name, route.target()).second ||
            taken.size() > kApiRoutesMax || rest.size() > kApiAboutBytesMax) {
            return fail(Code::kBadRequest,
                        language.say("--route '{0}': write 'NAME=GET /PATH' or 'NAME=POST /PATH', "
                                     "perhaps with a short description. Give at most 32 routes, "
                                     "each with its own NAME of a-z, 0-9, - and _",
                                     "--route '{0}'：请写作 '名称=GET /路径' 或 '名称=POST /路径'，"
                                     "其后可加简短说明。路由至多 32 条，名称不得重复，"
                                     "限用 a-z、0-9、- 和 _",
                                     line));
        }
    }
    return routes;
}

std::string make_route_name(const TypedRoute& route, std::string_view hint,
                            const RouteTargets& taken) {
    const auto words = words_of_path(route.path);
    std::vector<std::string> names;
    if (!words.empty()) {
        const std::string& last = words.back();
        names.push_back(last);
        if (route.method == "POST") {
            names.push_back("post-" + last);
        }
        if (const std::size_t brace = route.path.rfind('{');
            brace != std::string::npos && route.path.ends_with('}')) {
            names.push_back(last + "-by-" + hyphenated(route.path.substr(brace)));
        }
        if (words.size() > 1) {
            names.push_back(words[words.size() - 2] + '-' + last);
        }
    }
    names.push_back(route.path == "/" ? "root" : hyphenated(hint));
    for (std::size_t at = 0;; ++at) {
        std::string name = at < names.size()
                               ? names[at]
                               : fmt::format("{:.50}-{}", words.empty() ? "route" : words.back(),
                                             at - names.size() + 1);
        // --pick would read "all" and digits as something else.
        if (is_api_route_name(name) && !taken.contains(name) && name != "all" &&
            (at >= names.size() || name.find_first_not_of("0123456789-") != std::string::npos)) {
            return name;
        }
    }
}

Status take_examples(const Language& language, std::string_view lines, const RouteTargets& routes,
                     seller::RouteGuides& guides) {
    for (const std::string& line : imports::forms::split(lines, {"\n"})) {
        const std::size_t end = std::min({line.find(" {"), line.find(" ["), line.size()});
        std::string_view call = std::string_view(line).substr(0, end);
        call.remove_prefix(call.starts_with('/') ? 1 : 0);
        const std::string name(call.substr(0, call.find_first_of("/?")));
        const auto route = routes.find(name);
        const auto& [shown, target] = route == routes.end() ? *routes.begin() : *route;
        seller::RouteGuide& guide = guides[shown];
        guide.fit_to(target);
        const std::string right = guide.example_call(shown);
        if (route == routes.end() || !take_example(call.substr(name.size()),
                                                   imports::forms::trim(line.substr(end)), guide)) {
            return fail(Code::kBadRequest,
                        language.say("--example '{0}': write a call of a sold route as a buyer "
                                     "would, such as '{1}'. A JSON body may follow after a blank",
                                     "--example '{0}'：请按买方的写法给出所售路由的一次调用，如 "
                                     "'{1}'；其后可空一格再写 JSON 正文",
                                     line, right));
        }
    }
    return {};
}

}  // namespace sanquan::trade
