// `sanquan edition list` and `show`, and the reading that the commands which change an edition share with them.
#pragma once

#include <cstdint>
#include <string>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

void add_edition_queries(Subcommand& group, Context& context);

// kNotFound names the command that lists the editions.
Result<api::EditionAnswer> load_edition_answer(client::LedgerClient& ledger,
                                               const std::string& asset, std::uint32_t number,
                                               const std::string& query = {});

}  // namespace sanquan::cli
