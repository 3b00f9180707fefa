#include "client/cli/policy/commands.h"

#include "client/cli/policy/stop_queries.h"

namespace sanquan::cli {

void add_policy_commands(Subcommand& app, Context& context) {
    add_attest_commands(app, context);
    add_statement_queries(app, context);
    add_stop_queries(app, context);
    add_row_queries(app, context);
    add_row_proposals(app, context);
    add_franchise_commands(app, context);
    add_commitment_commands(app, context);
}

}  // namespace sanquan::cli
