// Finds the handler of a request: a list of "METHOD /path/{value}" with the query parameters that
// each one knows.
//
// Filled once at start, read by every session afterwards.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "node/gateway/http/api_types.h"
#include "node/gateway/http/list_threads.h"

namespace sanquan::node {

// The requests that a route accepts. The build generates one for each operation of docs/openapi.yaml.
struct RouteSpec {
    std::string_view method;
    std::string_view pattern;
    std::span<const char* const> parameters;
};

struct Route {
    std::string method;
    std::string pattern;                  // "/v1/assets/{code}/history"
    std::vector<std::string> parameters;  // query parameters; any other is refused
    Handler handler;
};

class Router {
  public:
    // Copies the texts of `spec`.
    void add(const RouteSpec& spec, Handler handler);
    // As above for handlers that answer at once.
    void add(const RouteSpec& spec, std::function<Answer(const Call&)> handler);

    // Fills call.path_values; kNoSuchResource, kMethodNotAllowed, kBadRequest (unknown query
    // parameter).
    [[nodiscard]] Result<const Route*> find(Call& call) const;

    [[nodiscard]] const std::vector<Route>& routes() const { return routes_; }
    [[nodiscard]] ListThreads& list_threads() { return list_threads_; }
    [[nodiscard]] ListThreads& page_threads() { return page_threads_; }
    [[nodiscard]] ListThreads& report_threads() { return report_threads_; }

  private:
    std::vector<Route> routes_;
    // Last, so that no list outlives what the routes use.
    ListThreads list_threads_{ListThreads::kLists};
    ListThreads page_threads_{ListThreads::kLists};
    ListThreads report_threads_{ListThreads::kReports};
};

}  // namespace sanquan::node
