// The routes and example calls of `sell --api`, as people type them and a sale's note keeps them. Pure.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "client/seller/apis/route_guide.h"
#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::trade {

// The ledger's own bounds. Checking them here saves the seller the reviews of an asset that it cannot list.
constexpr std::size_t kApiRoutesMax = 32;
constexpr std::size_t kApiAboutBytesMax = 200;

struct TypedRoute {
    std::string name;
    std::string method;
    std::string path;
    std::string about = {};

    // As the API's file has it.
    [[nodiscard]] std::string target() const { return method + ' ' + path; }
    [[nodiscard]] std::string line() const {
        return name + '=' + target() + (about.empty() ? "" : ' ' + about);
    }
};

using RouteTargets = std::map<std::string, std::string>;  // "METHOD /PATH" by name

// One line for each route: [NAME=]METHOD /PATH [ABOUT]. kBadRequest.
Result<std::vector<TypedRoute>> typed_routes(const Language& language, std::string_view lines);

// A short name from the path's last words, or else from `hint`, which is not yet in `taken`.
std::string make_route_name(const TypedRoute& route, std::string_view hint,
                            const RouteTargets& taken);

// One line for each example: ROUTE[/VALUE…][?QUERY] [JSON BODY]. It replaces the route's earlier example. kBadRequest.
Status take_examples(const Language& language, std::string_view lines, const RouteTargets& routes,
                     seller::RouteGuides& guides);

}  // namespace sanquan::trade
