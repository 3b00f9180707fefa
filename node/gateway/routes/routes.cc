#include "node/gateway/routes/routes.h"

#include <algorithm>

#include "ledger/base/number.h"
#include "ledger/base/report_time.h"
#include "ledger/state/read_meter.h"
#include "node/base/log.h"
#include "node/gateway/access/readable_records.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/routes/step_routes.h"
#include "node/gateway/views/history_gap.h"
#include "node/index/index_walk.h"

namespace sanquan::node {
namespace {

constexpr double kStepsPerToken = 64;
// An answer says in hexadecimal what was read in bytes; only one that is larger by itself costs more.
constexpr double kTextBytesPerByteRead = 2;
// BOUND: how deep into the past one request may look; about 10 µs a step.
constexpr std::uint64_t kAnonymousStepsMax = 2'000;
constexpr std::uint64_t kMemberStepsMax = 200'000;
constexpr std::uint64_t kListStepsMax = 2'000'000;
constexpr std::uint64_t kWholeStateStepsMax = 60'000'000;

using PublicHandler = std::function<Result<Answer>(const Call&, const MaybeViewer&)>;

// Who asks, if the budget allows another read.
Result<MaybeViewer> admit_reader(const RouteContext& context, const Call& call) {
    SANQUAN_TRY_ASSIGN(MaybeViewer viewer,
                       identify(call, context.ledger.chain(), context.ledger.state()));
    if (!viewer && !context.gate.spend(call.remote, AdmissionGate::Clock::now())) {
        return fail(Code::kRateLimited, "too many anonymous reads from " + call.remote);
    }
    // What an answer costs is known when it is made; it is charged then, and the next one waits for it.
    if (viewer && !context.gate.member_can_spend(viewer->account(), AdmissionGate::Clock::now())) {
        return fail(Code::kRateLimited, "too many reads by " + viewer->organisation);
    }
    return viewer;
}

std::uint64_t steps_allowed(const Call& call, const MaybeViewer& viewer, Reach reach) {
    if (viewer && reach != Reach::kRecords) {
        return reach == Reach::kWholeState ? kWholeStateStepsMax : kListStepsMax;
    }
    return viewer && call.parameter("at") ? kMemberStepsMax : kAnonymousStepsMax;
}

// The sums of a whole market or exchange are a report. Those of a seller or an asset must not wait behind reports.
bool sums_a_market(const StateSnapshot& now, const Call& call, const MaybeViewer& viewer) {
    if (!viewer || call.parameter("table") != "sums" || call.parameter("asset") ||
        call.parameter("rows")) {
        return false;
    }
    const auto party = call.parameter("party");
    return !party || has_role(now, *party, wire::EXCHANGE);
}

ListThreads& threads_for(Router& router, const Call& call, Reach reach) {
    const bool is_past = call.parameter("at") || call.parameter("to") || call.parameter("day");
    if (reach == Reach::kWholeState || (reach == Reach::kInbox && is_past)) {
        return router.report_threads();
    }
    return reach == Reach::kPage || is_past ? router.page_threads() : router.list_threads();
}

Answer answer_and_charge(const RouteContext& context, const Call& call, const MaybeViewer& viewer,
                         const PublicHandler& handler, std::uint64_t steps_max,
                         std::chrono::seconds time_max = kHiddenWorkTimeMax) {
    const ReadAllowance allowance(steps_max);
    const WalkDeadline deadline(call.stopping, AdmissionGate::Clock::now() + time_max);
    auto answer = handler(call, viewer);
    // SECURITY: only the operator learns this number, because it includes records that the reader may not see.
    if (log_enabled(LogLevel::kDebug)) {
        log(LogLevel::kDebug, "records_read",
            {{"reader", viewer ? viewer->organisation : std::string()},
             {"target", call.target},
             {"records", allowance.records()}});
    }
    // A refusal may have read as much as an answer.
    const double sent =
        answer ? static_cast<double>(answer->body.size()) / kTextBytesPerByteRead : 0;
    const double moved =
        std::max(static_cast<double>(allowance.bytes()), sent > kReadBytesPerToken ? sent : 0);
    const double work = (answer ? answer->work : 0) +
                        (static_cast<double>(call.body.size()) + moved) / kReadBytesPerToken +
                        static_cast<double>(allowance.steps()) / kStepsPerToken;
    if (work > 0) {
        const auto now = AdmissionGate::Clock::now();
        viewer ? context.gate.charge_member(viewer->account(), work, now)
               : context.gate.charge(call.remote, work, now);
    }
    return answer ? std::move(*answer) : read_problem(context.ledger, call, answer.error());
}

// BOUND: only one thread of the gateway looks far into the past, so that the other stays with those who submit.
Answer answer_at_once(const RouteContext& context, const Call& call, const MaybeViewer& viewer,
                      const PublicHandler& handler) {
    const std::uint64_t steps_max = steps_allowed(call, viewer, Reach::kRecords);
    std::unique_lock far_look(*context.far_look, std::defer_lock);
    if (steps_max == kAnonymousStepsMax || far_look.try_lock()) {
        return answer_and_charge(context, call, viewer, handler, steps_max);
    }
    const auto look_nearby = [&handler](const Call& asked, const MaybeViewer& reader) {
        auto answer = handler(asked, reader);
        if (!answer && answer.error().code == Code::kTooLong) {
            answer = fail(Code::kRateLimited, "another history query is running; retry shortly");
        }
        return answer;
    };
    return answer_and_charge(context, call, viewer, look_nearby, kAnonymousStepsMax);
}

PublicHandler for_members(std::function<Result<Answer>(const Call&, const Viewer&)> handler) {
    return [handler = std::move(handler)](const Call& call,
                                          const MaybeViewer& viewer) -> Result<Answer> {
        if (!viewer) {
            return fail(Code::kAuthenticationRequired, call.path);
        }
        return handler(call, *viewer);
    };
}

}  // namespace

std::function<Answer(const Call&)> public_read(const RouteContextPtr& context,
                                               PublicHandler handler) {
    return [context, handler = std::move(handler)](const Call& call) {
        const auto viewer = admit_reader(*context, call);
        return viewer ? answer_at_once(*context, call, *viewer, handler)
                      : problem(viewer.error(), call.language);
    };
}

std::function<Answer(const Call&)> member_read(
    const RouteContextPtr& context,
    std::function<Result<Answer>(const Call&, const Viewer&)> handler) {
    return public_read(context, for_members(std::move(handler)));
}

Handler public_list(Router& router, const RouteContextPtr& context, PublicHandler handler,
                    Reach reach) {
    return [&router, context, reach, handler = std::move(handler)](Call call, const Reply& reply) {
        const Language language = call.language;
        const auto viewer = admit_reader(*context, call);
        if (!viewer) {
            reply(problem(viewer.error(), language));
            return;
        }
        ListThreads::Caller caller{*viewer ? (*viewer)->account() : call.remote,
                                   viewer->has_value()};
        const Reach extent =
            sums_a_market(context->ledger.state(), call, *viewer) ? Reach::kWholeState : reach;
        ListThreads& threads = threads_for(router, call, extent);
        const Error busy{
            Code::kRateLimited,
            &threads == &router.report_threads()
                ? "this node is busy with other reports; retry shortly, or ask another node"
                : "too many lists are waiting; retry shortly"};
        auto work = [context, handler, extent, reply, reader = *viewer,
                     call = std::move(call)](const std::stop_token& stop) mutable {
            call.stopping = stop;
            reply(answer_and_charge(
                *context, call, reader, handler, steps_allowed(call, reader, extent),
                extent == Reach::kWholeState ? kReportTimeMax : kHiddenWorkTimeMax));
        };
        threads.post(std::move(caller), std::move(work),
                     [reply, busy, language] { reply(problem(busy, language)); });
    };
}

Handler member_list(Router& router, const RouteContextPtr& context,
                    std::function<Result<Answer>(const Call&, const Viewer&)> handler,
                    Reach reach) {
    return public_list(router, context, for_members(std::move(handler)), reach);
}

Result<Height> parse_height(const std::string& text) {
    const auto height = parse_whole<std::uint64_t>(text);
    if (!height) {
        return fail(Code::kBadRequest, "'" + text + "' is not a block height");
    }
    return Height{*height};
}

Result<TransactionId> parse_transaction_id(const std::string& text) {
    const auto bytes = from_hex(text);
    const auto id = bytes ? TransactionId::from_bytes(*bytes) : fail(Code::kBadHex);
    if (!id) {
        return fail(Code::kBadRequest, "a transaction id must be 64 lower-case hexadecimal digits");
    }
    return *id;
}

Result<std::unique_ptr<Router>> make_router(LedgerService& ledger, AdmissionGate& gate,
                                            const GatewayConfig& config) {
    auto router = std::make_unique<Router>();
    SANQUAN_TRY_ASSIGN(auto store, open_index(config.index_dir));
    const auto context = std::make_shared<RouteContext>(
        RouteContext{ledger, gate, config.limits,
                     std::make_unique<Indexes>(ledger, std::move(store), config.index_dir)});
    add_transaction_routes(*router, context);
    add_trial_routes(*router, context);
    add_node_routes(*router, context);
    add_block_routes(*router, context);
    add_proof_routes(*router, context);
    add_asset_routes(*router, context);
    add_edition_routes(*router, context);
    add_holding_routes(*router, context);
    add_provision_routes(*router, context);
    add_step_routes(*router, context);
    add_catalogue_routes(*router, context);
    add_meter_routes(*router, context);
    add_party_routes(*router, context);
    add_market_routes(*router, context);
    add_access_routes(*router, context);
    add_open_routes(*router, context);
    add_served_routes(*router, context);
    add_host_routes(*router, context);
    add_team_routes(*router, context);
    add_membership_routes(*router, context);
    add_journal_routes(*router, context);
    add_tender_routes(*router, context);
    add_record_routes(*router, context);
    add_report_routes(*router, context);
    add_books_routes(*router, context);
    add_rule_routes(*router, context);
    add_statement_routes(*router, context);
    add_change_routes(*router, context);
    add_alert_routes(*router, context);
    SANQUAN_TRY(add_console_routes(*router, context, config.console_dir));
    return router;
}

}  // namespace sanquan::node
