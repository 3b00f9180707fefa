// A tender as the commands of its bidders read it.
#pragma once

#include <string>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// With the bids that `as` may read; kNotFound.
Result<api::Tender> load_tender(Context& context, const std::string& id, const std::string& as);

// When the bidder `as` must reveal its bid, and with which command.
std::string reveal_advice(const Context& context, const api::Tender& tender, const std::string& as);

}  // namespace sanquan::cli
