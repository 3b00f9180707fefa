// Where the calls of one asset go, as served_apis.h has read it from the API's file. Any thread.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/lib/route_path.h"
#include "client/seller/calls/success_mark.h"
#include "client/support/http/async_handler.h"

namespace sanquan::seller {

struct ServedRoute {
    std::string method;
    client::RoutePath path;
    // The service's other paths that a value might spell, as "export" does with /stations/{id} and /stations/export.
    std::vector<client::RoutePath> neighbours = {};
    std::optional<SuccessMark> success = {};

    [[nodiscard]] bool is_neighbour(std::string_view filled) const {
        return std::ranges::any_of(neighbours,
                                   [filled](const auto& other) { return other.resembles(filled); });
    }
};

struct ServedApi {
    Origin origin = {};
    std::string header_lines = {};  // for every request; the seller's secrets are among them
    std::vector<std::string> fixed_headers = {};  // the names of those secrets
    std::map<std::string, ServedRoute, std::less<>> routes = {};
    std::chrono::milliseconds timeout = {};
    bool allows_cut_answers = false;
    std::vector<std::string> answer_headers = {};
    std::vector<std::string> public_links = {};
};

}  // namespace sanquan::seller
