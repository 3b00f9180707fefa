// Turns an operation's parameters and body into what buyers are told. Pure.
#pragma once

#include "client/seller/apis/route_guide.h"
#include "client/trade/sell/api/openapi_operations.h"
#include "client/trade/sell/api/redactor.h"

namespace sanquan::trade {

// It leaves out cookies, the headers that a buyer cannot send, and every value that may be a secret.
seller::RouteGuide make_route_guide(const OpenApiNode& root, const ApiOperation& operation,
                                    const Redactor& redactor);

}  // namespace sanquan::trade
