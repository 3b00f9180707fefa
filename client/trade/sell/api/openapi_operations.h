// The operations of an OpenAPI document, as routes that could be sold. Pure.
#pragma once

#include <string>
#include <vector>

#include "client/trade/sell/api/openapi_document.h"
#include "client/trade/sell/api/typed_routes.h"

namespace sanquan::trade {

struct ApiOperation {
    TypedRoute route;  // it has a name unless there is an obstacle
    OpenApiNode node;
    OpenApiNode path_item;
    std::string obstacle = {};  // why it cannot be sold

    // Its own, and those of its path that it does not replace.
    [[nodiscard]] std::vector<OpenApiNode> parameters() const;
};

// The URLs that the document names for the service, with the defaults of their variables.
std::vector<std::string> server_urls(const OpenApiNode& node);
// With its first slash; empty if the URL has none.
std::string path_of_url(const std::string& url);

// In the document's order, with `base` before each path. A route of `known` keeps its name. kTooLong.
Result<std::vector<ApiOperation>> read_operations(const Language& language, const OpenApiNode& root,
                                                  const std::string& base,
                                                  const RouteTargets& known);

// The request headers that it demands, and that neither a buyer nor `header_lines` can supply.
std::vector<std::string> missing_headers(const OpenApiNode& root, const ApiOperation& operation,
                                         const std::string& header_lines);

// Those of its successful answers that pass only if the API's file names them.
std::vector<std::string> extra_answer_headers(const ApiOperation& operation);

}  // namespace sanquan::trade
