// The list of commands. It stands above the folders, because it is the only file that knows them all.
#include "client/cli/approve/commands.h"
#include "client/cli/backup/commands.h"
#include "client/cli/bank/commands.h"
#include "client/cli/bench/commands.h"
#include "client/cli/books/commands.h"
#include "client/cli/buy/commands.h"
#include "client/cli/call/commands.h"
#include "client/cli/health/commands.h"
#include "client/cli/import/commands.h"
#include "client/cli/inspect/inspect_command.h"
#include "client/cli/mirror/commands.h"
#include "client/cli/network/commands.h"
#include "client/cli/operations/commands.h"
#include "client/cli/policy/commands.h"
#include "client/cli/proofs/commands.h"
#include "client/cli/provide/commands.h"
#include "client/cli/queries/commands.h"
#include "client/cli/reports/commands.h"
#include "client/cli/sell/publish_command.h"
#include "client/cli/sell/sell_command.h"
#include "client/cli/serve/commands.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/program.h"
#include "client/cli/watch/commands.h"

namespace sanquan::cli {

void add_all_commands(Subcommand& app, Context& context) {
    add_network_commands(app, context);
    add_key_commands(app, context);
    add_submit_commands(app, context);
    add_sign_commands(app, context);
    add_status_commands(app, context);
    add_report_commands(app, context);
    add_trace_command(app, context);
    add_sell_command(app, context);
    add_provide_command(app, context);
    add_publish_command(app, context);
    add_inspect_command(app, context);
    add_watch_command(app, context);
    add_doctor_command(app, context);
    add_explain_command(app, context);
    add_operation_commands(app, context);
    add_bank_commands(app, context);
    add_books_commands(app, context);
    add_query_commands(app, context);
    add_node_commands(app, context);
    add_renew_command(app, context);
    add_upgrade_command(app, context);
    add_loss_command(app, context);
    add_attest_commands(app, context);
    add_statement_queries(app, context);
    add_stop_queries(app, context);
    add_row_queries(app, context);
    add_row_proposals(app, context);
    add_tender_queries(app, context);
    add_bid_commands(app, context);
    add_franchise_commands(app, context);
    add_commitment_commands(app, context);
    add_proposal_query(app, context);
    add_join_command(app, context);
    add_apply_command(app, context);
    add_approve_command(app, context);
    buy::add_commands(app, context);
    call::add_call_command(app, context);
    call::add_proxy_command(app, context);
    call::add_meters_command(app, context);
    add_prove_command(app, context);
    add_case_commands(app, context);
    add_verify_command(app, context);
    add_import_commands(app, context);
    add_mirror_command(app, context);
    add_backup_commands(app, context);
    add_serve_command(app, context);
    add_bench_command(app, context);
    add_raw_commands(app, context);
}

}  // namespace sanquan::cli
