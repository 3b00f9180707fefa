#include "node/gateway/routes/routes.h"

#include <algorithm>
#include <charconv>

#include "ledger/state/read_meter.h"
#include "node/gateway/catalogue/search_index.h"
#include "node/gateway/http/problem.h"

namespace sanquan::node {
namespace {

constexpr double kStepsPerToken = 64;
// An answer says in hexadecimal what was read in bytes; only one that is larger by itself costs more.
constexpr double kTextBytesPerByteRead = 2;
// BOUND: how deep into the past one request may look; about 10 µs a step.
constexpr std::uint64_t kAnonymousStepsMax = 2'000;
constexpr std::uint64_t kMemberStepsMax = 200'000;
constexpr std::uint64_t kWholeStateStepsMax = 2'000'000;

}  // namespace

std::function<Answer(const Call&)> public_read(
    const RouteContextPtr& context,
    std::function<Result<Answer>(const Call&, const MaybeViewer&)> handler, Reach reach) {
    return [context, reach, handler = std::move(handler)](const Call& call) {
        const auto viewer = identify(call, context->ledger.chain(), context->ledger.state());
        if (!viewer) {
            return problem(viewer.error(), call.language);
        }
        if (!*viewer && !context->gate.spend(call.remote, AdmissionGate::Clock::now())) {
            return problem(
                Error{Code::kRateLimited, "too many anonymous reads from " + call.remote},
                call.language);
        }
        // What an answer costs is known when it is made; it is charged then, and the next one waits for it.
        if (*viewer &&
            !context->gate.member_can_spend((*viewer)->organisation, AdmissionGate::Clock::now())) {
            return problem(
                Error{Code::kRateLimited, "too many reads by " + (*viewer)->organisation},
                call.language);
        }
        // BOUND: one thread of the gateway, so that the other stays with those who submit.
        std::unique_lock far_look(*context->far_look, std::defer_lock);
        const bool is_whole = reach == Reach::kWholeState;
        const bool asks_far = *viewer && (is_whole || call.parameter("at"));
        const bool may_look_far = asks_far && far_look.try_lock();
        const std::uint64_t far_steps = is_whole ? kWholeStateStepsMax : kMemberStepsMax;
        const ReadAllowance allowance(may_look_far ? far_steps : kAnonymousStepsMax);
        auto answer = handler(call, *viewer);
        if (asks_far && !may_look_far && !answer && answer.error().code == Code::kTooLong) {
            answer = fail(Code::kRateLimited, "another history query is running; retry shortly");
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
            *viewer ? context->gate.charge_member((*viewer)->organisation, work, now)
                    : context->gate.charge(call.remote, work, now);
        }
        return answer ? std::move(*answer) : problem(answer.error(), call.language);
    };
}

std::function<Answer(const Call&)> member_read(
    const RouteContextPtr& context,
    std::function<Result<Answer>(const Call&, const Viewer&)> handler, Reach reach) {
    return public_read(
        context,
        [handler = std::move(handler)](const Call& call,
                                       const MaybeViewer& viewer) -> Result<Answer> {
            if (!viewer) {
                return fail(Code::kAuthenticationRequired, call.path);
            }
            return handler(call, *viewer);
        },
        reach);
}

Result<Height> parse_height(const std::string& text) {
    Height height;
    const char* end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, height.value);
    if (error != std::errc() || stop != end || text.empty()) {
        return fail(Code::kBadRequest, "'" + text + "' is not a block height");
    }
    return height;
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
                     std::make_shared<HistoryIndex>(ledger, std::move(store), config.index_dir)});
    if (!config.index_dir.empty()) {
        context->follower = std::make_unique<IndexFollower>(ledger, context->history);
    }
    context->search = std::make_shared<SearchIndex>(
        ledger, config.index_dir.empty() ? "" : config.index_dir.string() + "-search");
    add_transaction_routes(*router, context);
    add_trial_routes(*router, context);
    add_node_routes(*router, context);
    add_block_routes(*router, context);
    add_proof_routes(*router, context);
    add_asset_routes(*router, context);
    add_catalogue_routes(*router, context);
    add_party_routes(*router, context);
    add_market_routes(*router, context);
    add_membership_routes(*router, context);
    add_journal_routes(*router, context);
    add_record_routes(*router, context);
    add_report_routes(*router, context);
    add_rule_routes(*router, context);
    add_statement_routes(*router, context);
    add_change_routes(*router, context);
    add_alert_routes(*router, context, config.index_dir);
    SANQUAN_TRY(add_console_routes(*router, context, config.console_dir));
    return router;
}

}  // namespace sanquan::node
