// What buyers are told about an API's routes: apis/ASSET.json in the service's folder. Any thread.
//
// `sanquan sell` writes it, `sanquan serve` publishes it, and `sanquan call` shows it. It has no place for an address or a path.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/result.h"

namespace sanquan::seller {

constexpr std::string_view kRoutesPath = "/v1/routes/";
constexpr std::size_t kRouteGuidesBytesMax = 256U << 10U;

struct RouteParameter {
    std::string name;
    std::string place;  // path, query, header or body
    bool is_required = false;
    std::string type = {};
    std::string description = {};
    std::string example = {};
    std::string usual = {};                // the default
    std::vector<std::string> values = {};  // if only these are allowed

    bool operator==(const RouteParameter&) const = default;
};

struct RouteGuide {
    std::string description;
    std::vector<RouteParameter> parameters;
    std::string body_type;
    std::string body_example;
    std::string success = {};  // `serve` takes it from the API's own file

    // It adds the parameter if it is new.
    RouteParameter& parameter(const std::string& name, const std::string& place);
    // Makes the path parameters those of `route`, which is "METHOD /PATH", and puts them first.
    void fit_to(std::string_view route);
    // "?NAME=VALUE&…", or empty. As in example_call, a required value without an example is its name in capitals.
    [[nodiscard]] std::string example_query() const;
    // What a buyer types for the route of this name, such as readings/17?page=1.
    [[nodiscard]] std::string example_call(const std::string& name) const;

    bool operator==(const RouteGuide&) const = default;
};

using RouteGuides = std::map<std::string, RouteGuide>;  // by the route's name

// {"routes": […]}. The reader skips what it does not know.
boost::json::object route_guides_json(const RouteGuides& guides);
RouteGuides read_route_guides(const boost::json::object& document);
// kBadApi.
Result<RouteGuides> parse_route_guides(std::string_view text);

// An API without that file has none. kBadApi.
Result<RouteGuides> load_route_guides(const std::filesystem::path& folder,
                                      const std::string& asset);
// The API's own file must have been saved.
Status save_route_guides(const std::filesystem::path& folder, const std::string& asset,
                         const RouteGuides& guides);

}  // namespace sanquan::seller
