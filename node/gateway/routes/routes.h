// All paths of /v1, one file per group; each adds its handlers to the router.
#pragma once

#include <filesystem>
#include <memory>
#include <mutex>

#include "node/gateway/access/viewer.h"
#include "node/gateway/http/admission_gate.h"
#include "node/gateway/http/gateway_config.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/http/router.h"
#include "node/index/indexes.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// What handlers use; outlives the router's last call.
struct RouteContext {
    LedgerService& ledger;
    AdmissionGate& gate;
    GatewayLimits limits;
    std::unique_ptr<Indexes> indexes;
    std::unique_ptr<std::mutex> far_look =
        std::make_unique<std::mutex>();  // held during long work on a gateway thread
};
using RouteContextPtr = std::shared_ptr<RouteContext>;

Result<std::unique_ptr<Router>> make_router(LedgerService& ledger, AdmissionGate& gate,
                                            const GatewayConfig& config);

void add_transaction_routes(Router& router, const RouteContextPtr& context);
void add_trial_routes(Router& router, const RouteContextPtr& context);
void add_node_routes(Router& router, const RouteContextPtr& context);
void add_block_routes(Router& router, const RouteContextPtr& context);
void add_proof_routes(Router& router, const RouteContextPtr& context);
void add_asset_routes(Router& router, const RouteContextPtr& context);
void add_edition_routes(Router& router, const RouteContextPtr& context);
void add_holding_routes(Router& router, const RouteContextPtr& context);
void add_provision_routes(Router& router, const RouteContextPtr& context);
void add_catalogue_routes(Router& router, const RouteContextPtr& context);
void add_market_routes(Router& router, const RouteContextPtr& context);
void add_open_routes(Router& router, const RouteContextPtr& context);
void add_access_routes(Router& router, const RouteContextPtr& context);
void add_served_routes(Router& router, const RouteContextPtr& context);
void add_host_routes(Router& router, const RouteContextPtr& context);
void add_meter_routes(Router& router, const RouteContextPtr& context);
void add_party_routes(Router& router, const RouteContextPtr& context);
void add_team_routes(Router& router, const RouteContextPtr& context);
void add_membership_routes(Router& router, const RouteContextPtr& context);
void add_journal_routes(Router& router, const RouteContextPtr& context);
void add_tender_routes(Router& router, const RouteContextPtr& context);
void add_record_routes(Router& router, const RouteContextPtr& context);
void add_report_routes(Router& router, const RouteContextPtr& context);
void add_books_routes(Router& router, const RouteContextPtr& context);
void add_rule_routes(Router& router, const RouteContextPtr& context);
void add_statement_routes(Router& router, const RouteContextPtr& context);
void add_change_routes(Router& router, const RouteContextPtr& context);
void add_alert_routes(Router& router, const RouteContextPtr& context);
// Serves the files of the folder, which are read once; kIo, kBadConfig (too many, too large).
Status add_console_routes(Router& router, const RouteContextPtr& context,
                          const std::filesystem::path& console_dir);

// How much a handler may have to read. Lists, pages and reports have separate queues, so that none waits for another kind.
enum class Reach : std::uint8_t {
    kRecords,     // a list; with ?at= it waits among the pages
    kInbox,       // a list of any size; about the past, it waits among the reports
    kPage,        // thousands of rows of an export
    kWholeState,  // a report
};

// Wraps a handler of a public read: it costs the address one token of its anonymous budget, unless
// the caller proves who it is. The work of an answer (Answer::work, its size, and what the handler's thread has read:
// blocks and log entries) is charged to the address or to the organisation.
std::function<Answer(const Call&)> public_read(
    const RouteContextPtr& context,
    std::function<Result<Answer>(const Call&, const MaybeViewer&)> handler);

// Wraps a handler that only a known organisation may use.
std::function<Answer(const Call&)> member_read(
    const RouteContextPtr& context,
    std::function<Result<Answer>(const Call&, const Viewer&)> handler);

// As public_read, for a handler that walks the journal, or passes over records that the caller may not see. It runs on
// the router's ListThreads.
Handler public_list(Router& router, const RouteContextPtr& context,
                    std::function<Result<Answer>(const Call&, const MaybeViewer&)> handler,
                    Reach reach = Reach::kRecords);
// The same for a list that only a known organisation may use.
Handler member_list(Router& router, const RouteContextPtr& context,
                    std::function<Result<Answer>(const Call&, const Viewer&)> handler,
                    Reach reach = Reach::kRecords);

// A height given as decimal digits; kBadRequest.
Result<Height> parse_height(const std::string& text);
// 32 bytes as 64 hexadecimal digits; kBadRequest.
Result<TransactionId> parse_transaction_id(const std::string& text);

}  // namespace sanquan::node
