// The commands of this folder.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// `attest` and `statements answer`.
void add_attest_commands(Subcommand& app, Context& context);
// `statements list` and `statements show`.
void add_statement_queries(Subcommand& app, Context& context);
// `forms`, `requirements` and `code-lists`.
void add_row_queries(Subcommand& app, Context& context);
// `govern require`, `govern code-list`, `govern form` and `govern policy`.
void add_row_proposals(Subcommand& app, Context& context);
void add_holiday_proposal(Subcommand& govern, Context& context);
// `tender list` and `tender show`.
void add_tender_queries(Subcommand& app, Context& context);
// `tender bid` and `tender reveal`.
void add_bid_commands(Subcommand& app, Context& context);
// `tender surrender` and `tender revoke`.
void add_franchise_commands(Subcommand& app, Context& context);
// `commitment make` and `commitment check`.
void add_commitment_commands(Subcommand& app, Context& context);

void add_stop_queries(Subcommand& app, Context& context);

}  // namespace sanquan::cli
