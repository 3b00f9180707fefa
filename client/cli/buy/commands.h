// The buyer's commands.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli::buy {

// `buy`, `fetch`, `renew`, `holdings` and `market search`. Call it after add_query_commands, whose group `market` it extends.
void add_commands(Subcommand& app, Context& context);

void add_fetch(Subcommand& app, Context& context);
void add_renew(Subcommand& app, Context& context);
void add_holdings(Subcommand& app, Context& context);
void add_market_search(Subcommand& market, Context& context);

}  // namespace sanquan::cli::buy
