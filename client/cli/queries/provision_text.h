// Provided datasets as people read them, in `asset show` and `market search`.
#pragma once

#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Who provides it on which terms, its columns, and the reader's application. `as` is the reader's --as.
std::string provision_page(const Context& context, const api::Provision& dataset,
                           const std::string& as);

std::string provisions_table(const Context& context, const std::vector<api::Provision>& datasets);

// The line that says how the reader gets the file; empty if it can do nothing now.
std::string obtain_line(const Context& context, const api::Provision& dataset,
                        const std::string& as);

// "entrusted until …", or why it is not.
std::string entrusting_state_text(const Context& context, const api::Entrusting& entrusting);

}  // namespace sanquan::cli
