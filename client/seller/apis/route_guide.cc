#include "client/seller/apis/route_guide.h"

#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <cctype>
#include <iterator>
#include <utility>

#include "client/api/services.h"
#include "client/lib/download_request.h"
#include "client/lib/route_path.h"
#include "client/seller/apis/served_apis.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::seller {
namespace {

constexpr std::array kParameterTexts{std::pair{"name", &RouteParameter::name},
                                     std::pair{"in", &RouteParameter::place},
                                     std::pair{"type", &RouteParameter::type},
                                     std::pair{"description", &RouteParameter::description},
                                     std::pair{"example", &RouteParameter::example},
                                     std::pair{"default", &RouteParameter::usual}};
constexpr std::array kGuideTexts{std::pair{"description", &RouteGuide::description},
                                 std::pair{"success", &RouteGuide::success},
                                 std::pair{"body_type", &RouteGuide::body_type},
                                 std::pair{"body_example", &RouteGuide::body_example}};

void write_guide_texts(const auto& record, const auto& members, boost::json::object& object) {
    for (const auto& [key, member] : members) {
        if (!(record.*member).empty()) {
            object[key] = record.*member;
        }
    }
}

std::string encoded_example(const RouteParameter& parameter) {
    std::string value = parameter.example;
    if (value.empty()) {
        std::ranges::transform(parameter.name, std::back_inserter(value), [](unsigned char letter) {
            return static_cast<char>(std::toupper(letter));
        });
    }
    return client::encode_segment(value);
}

std::filesystem::path route_guides_file(const std::filesystem::path& folder,
                                        const std::string& asset) {
    return folder / kApisFolder / (asset + ".json");
}

}  // namespace

RouteParameter& RouteGuide::parameter(const std::string& name, const std::string& place) {
    const auto known = std::ranges::find_if(parameters, [&](const RouteParameter& one) {
        return one.name == name && one.place == place;
    });
    return known != parameters.end() ? *known
                                     : parameters.emplace_back(RouteParameter{name, place});
}

void RouteGuide::fit_to(std::string_view route) {
    const auto path =
        client::RoutePath::parse(route.substr(route.find(' ') + 1)).value_or(client::RoutePath());
    std::vector<RouteParameter> fitted;
    for (const std::string& name : path.names()) {
        fitted.emplace_back(parameter(name, "path")).is_required = true;
    }
    std::ranges::copy_if(parameters, std::back_inserter(fitted),
                         [](const RouteParameter& one) { return one.place != "path"; });
    parameters = std::move(fitted);
}

std::string RouteGuide::example_query() const {
    std::string query;
    for (const RouteParameter& one : parameters) {
        if (one.place == "query" && (one.is_required || !one.example.empty())) {
            query.append(query.empty() ? "?" : "&").append(client::encode_segment(one.name));
            query.append("=").append(encoded_example(one));
        }
    }
    return query;
}

std::string RouteGuide::example_call(const std::string& name) const {
    std::string call = name;
    for (const RouteParameter& one : parameters) {
        if (one.place == "path") {
            call.append("/").append(encoded_example(one));
        }
    }
    return call + example_query();
}

boost::json::object route_guides_json(const RouteGuides& guides) {
    boost::json::array routes;
    for (const auto& [name, guide] : guides) {
        boost::json::object route{{"name", name}, {"example", guide.example_call(name)}};
        write_guide_texts(guide, kGuideTexts, route);
        boost::json::array parameters;
        for (const RouteParameter& parameter : guide.parameters) {
            boost::json::object shown;
            write_guide_texts(parameter, kParameterTexts, shown);
            shown["required"] = parameter.is_required;
            if (!parameter.values.empty()) {
                shown["values"] =
                    boost::json::array(parameter.values.begin(), parameter.values.end());
            }
            parameters.push_back(std::move(shown));
        }
        if (!parameters.empty()) {
            route["parameters"] = std::move(parameters);
        }
        routes.push_back(std::move(route));
    }
    return {{"routes", std::move(routes)}};
}

RouteGuides read_route_guides(const boost::json::object& document) {
    // Sellers edit these texts by hand, and one mistyped example must not hide the rest.
    const api::PublishedRoutes published(api::Part::unchecked(document));
    RouteGuides guides;
    for (const auto& route : published.routes()) {
        RouteGuide& guide = guides[route.name()];
        guide.description = route.description();
        guide.body_type = route.body_type();
        guide.body_example = route.body_example();
        guide.success = route.success();
        for (const auto& shown : route.parameters()) {
            RouteParameter& parameter = guide.parameters.emplace_back();
            parameter.name = shown.name();
            parameter.place = shown.in();
            parameter.type = shown.type();
            parameter.description = shown.description();
            parameter.example = shown.example();
            parameter.usual = shown.default_();
            parameter.is_required = shown.required();
            parameter.values = shown.values();
        }
    }
    return guides;
}

Result<RouteGuides> parse_route_guides(std::string_view text) {
    const auto parsed = parse_strict_json(text, kRouteGuidesBytesMax);
    if (!parsed || !parsed->is_object()) {
        return fail(Code::kBadApi,
                    "the routes' parameters are not a JSON object of at most 256 KiB");
    }
    return read_route_guides(parsed->get_object());
}

Result<RouteGuides> load_route_guides(const std::filesystem::path& folder,
                                      const std::string& asset) {
    const auto file = route_guides_file(folder, asset);
    if (std::error_code absent;
        !has_served_api(folder, asset) || !std::filesystem::exists(file, absent)) {
        return RouteGuides();
    }
    return parse_route_guides(read_whole_file(file, kRouteGuidesBytesMax).value_or(""));
}

Status save_route_guides(const std::filesystem::path& folder, const std::string& asset,
                         const RouteGuides& guides) {
    if (!has_served_api(folder, asset)) {
        return fail(Code::kApiNotServed);
    }
    return replace_file(route_guides_file(folder, asset),
                        boost::json::serialize(route_guides_json(guides)) + '\n');
}

}  // namespace sanquan::seller
