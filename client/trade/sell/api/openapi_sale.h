// `sell --api --openapi`: turns a document and the seller's picks into the choices of an ordinary sale. One thread.
//
// The sale's note keeps those choices, so later runs need no document, and a changed one never sells more by itself.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "client/trade/sell/api/openapi_operations.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

// `picks` has names, numbers and ranges of the operations that can be sold, "[METHOD ]/PATH", operation ids, or "all". kBadRequest.
Result<std::vector<TypedRoute>> picked_routes(const Language& language,
                                              const std::vector<ApiOperation>& operations,
                                              std::string_view picks);

// It is asked for picks if neither this run nor an earlier one has named routes, or if the pick is "?".
using RoutePicker = std::function<Result<std::string>(const std::vector<ApiOperation>&)>;

// Call it before the run. It does nothing without --openapi or --pick.
Status take_openapi(const Session& session, const SellingParty& party, const RoutePicker& picker,
                    Sale& sale);

}  // namespace sanquan::trade
