// What `sell --api` shows and asks about routes: the document's table, the seller's picks, and what the probes found.
#pragma once

#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/trade/sell/api/openapi_sale.h"

namespace sanquan::cli {

// Shows the operations, and asks which to sell. Unless it `may_ask`, it fails and names --pick.
Result<std::string> ask_for_picks(const Context& context, bool may_ask,
                                  const std::vector<trade::ApiOperation>& operations);

// Routes with the same finding share a line; empty without any.
std::string findings_text(const Context& context, const trade::Sale& sale);

}  // namespace sanquan::cli
