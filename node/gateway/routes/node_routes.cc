// What the node says of itself and of its chain: status, genesis, checkpoints, health, metrics,
// events.
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <set>

#include "contracts/core/versions.h"
#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/block.h"
#include "ledger/model/genesis.h"
#include "ledger/model/suite.h"
#include "ledger/store/check_report.h"
#include "ledger/store/storage_faults.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/history_gap.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr double kMetricsTokens = 10;  // gathered afresh each time

Stamp stamp_of(const NodeStatus& status) { return {status.height, status.state_root, status.time}; }

json::object health_json(const NodeHealth& health) {
    json::array nodes;
    for (const NodePresence& node : health.nodes) {
        nodes.push_back({{"name", node.name},
                         {"validator", node.validator},
                         {"connected", node.connected},
                         {"votes", node.votes},
                         {"duplicated", node.duplicated}});
    }
    return {{"state", health.state},
            {"reason", health.reason},
            {"votes", health.votes},
            {"wrong_vote_key", health.wrong_vote_key},
            {"awaits_snapshot", health.awaits_snapshot},
            {"signature_tables", health.signature_tables},
            {"table_alarm", health.table_alarm},
            {"validators", health.validators},
            {"connected", health.connected},
            {"voting", health.voting},
            {"needed", health.needed},
            {"blocks_behind", std::to_string(health.blocks_behind)},
            {"quiet_ms", std::to_string(health.quiet_ms)},
            {"uptime_ms", std::to_string(health.uptime_ms)},
            {"clock_ms", std::to_string(health.clock.value)},
            {"nodes", std::move(nodes)}};
}

json::object data_check_json(const CheckReport& report) {
    json::array damaged;
    for (const auto& [file, reason] : report.damaged) {
        damaged.push_back({{"file", file}, {"reason", reason}});
    }
    return {{"enabled", report.is_enabled},
            {"last_pass_ms", std::to_string(report.last_pass.value)},
            {"repaired", report.repaired},
            {"damaged", std::move(damaged)}};
}

Result<Answer> show_status(const RouteContext& context) {
    const NodeStatus status = context.ledger.status();
    const Chain& chain = context.ledger.chain();
    json::object body;
    body["chain_id"] = chain.id.hex();
    body["hash"] = chain.hash == HashAlgorithm::kSm3 ? "sm3" : "sha256";
    body["suite"] = name(chain.suite);
    body["profile"] = chain.profile == ChainProfile::kDemo ? "demo" : "production";
    body["name"] = status.name;
    body["role"] = status.role;
    body["build"] = status.build;
    body["height"] = std::to_string(status.height.value);
    body["view"] = std::to_string(status.view.value);
    body["epoch"] = std::to_string(status.epoch.value);
    body["time_ms"] = std::to_string(status.time.value);
    body["state_root"] = status.state_root.hex();
    body["peers_connected"] = status.peers_connected;
    body["pool_transactions"] = status.pool_transactions;
    body["diverged"] = status.diverged;
    body["divergence"] = status.divergence;
    body["halted"] = status.halted;
    body["abstaining"] = status.abstaining;
    body["device_fault"] = status.device_fault;
    body["history"] = history_json(context.ledger.history());
    body["health"] = health_json(context.ledger.health());
    std::set<std::string> accused;
    for (const EvidenceEntry& entry : context.ledger.evidence()) {
        accused.insert(entry.validator);
    }
    body["evidence_against"] = json::array(accused.begin(), accused.end());
    body["data_check"] = data_check_json(check_report());
    const auto faults = storage_faults();
    body["storage_faults"] = json::object(faults.begin(), faults.end());
    const StateSnapshot state = context.ledger.state();
    body["rules"] = contracts::rules_at(*state.view, status.height);
    body["rules_known"] = kNewestRules;
    if (const auto upgrade = contracts::upgrade_after(*state.view, status.height)) {
        body["next_rules"] = upgrade->rules;
        body["next_rules_height"] = std::to_string(upgrade->first.value);
    }
    return json_answer(stamp_of(status), std::move(body));
}

Result<Answer> show_genesis(const RouteContext& context, const Call& call) {
    const std::string format = call.parameter("format").value_or("json");
    if (format != "json" && format != "binary") {
        return fail(Code::kBadRequest, "format must be json or binary");
    }
    Answer answer;
    if (format == "binary") {
        answer.content_type = "application/octet-stream";
        answer.body = context.ledger.genesis();
    } else {
        SANQUAN_TRY_ASSIGN(const auto genesis,
                           decode<wire::Genesis>(context.ledger.genesis(), kGenesisBytesMax));
        json::object body;
        body["chain_id"] = context.ledger.chain().id.hex();
        body["genesis"] = to_json(genesis);
        answer = json_answer(stamp_of(context.ledger.status()), std::move(body));
    }
    answer.work = static_cast<double>(answer.body.size()) / kReadBytesPerToken;
    return answer;
}

// The newest block as an anchor for `sanquan verify --anchor HEIGHT:DIGEST`.
Result<Answer> show_checkpoints(const RouteContext& context) {
    const NodeStatus status = context.ledger.status();
    json::array checkpoints;
    if (status.height.value > 0) {
        SANQUAN_TRY_ASSIGN(const auto stored, context.ledger.block(status.height));
        SANQUAN_TRY_ASSIGN(const auto block, decode_block(stored.block, context.ledger.chain()));
        checkpoints.push_back({{"height", std::to_string(status.height.value)},
                               {"epoch", std::to_string(status.epoch.value)},
                               {"digest", block.digest.hex()},
                               {"time_ms", std::to_string(block.header.time.value)},
                               {"header", to_hex(block.header_bytes)},
                               {"certificate", to_hex(stored.certificate)}});
    }
    json::object body;
    body["chain_id"] = context.ledger.chain().id.hex();
    body["checkpoints"] = std::move(checkpoints);
    return json_answer(stamp_of(status), std::move(body));
}

Answer show_health(const RouteContext& context) {
    const NodeStatus status = context.ledger.status();
    json::object body;
    body["status"] = status.diverged ? "diverged" : status.halted.empty() ? "ok" : "halted";
    body["reason"] = status.alarm();
    body["role"] = status.role;
    return json_answer(stamp_of(status), std::move(body), status.alarm().empty() ? 200 : 503);
}

Answer show_readiness(const RouteContext& context) {
    const NodeHealth health = context.ledger.health();
    return json_answer(stamp_of(context.ledger.status()),
                       {{"status", health.state}, {"reason", health.reason}},
                       health.is_ready() ? 200 : 503);
}

Result<Answer> show_evidence(const RouteContext& context) {
    json::array entries;
    for (const EvidenceEntry& entry : context.ledger.evidence()) {
        entries.push_back({{"validator", entry.validator},
                           {"kind", entry.kind},
                           {"epoch", std::to_string(entry.epoch.value)},
                           {"view", std::to_string(entry.view.value)},
                           {"count", std::to_string(entry.count)},
                           {"first", to_hex(entry.first)},
                           {"second", to_hex(entry.second)}});
    }
    json::object body;
    body["evidence"] = std::move(entries);
    Answer answer = json_answer(stamp_of(context.ledger.status()), std::move(body));
    answer.work = static_cast<double>(answer.body.size()) / kReadBytesPerToken;
    return answer;
}

Answer show_metrics(const RouteContext& context) {
    Answer answer;
    answer.content_type = "text/plain; version=0.0.4; charset=utf-8";
    answer.body = context.ledger.metrics();
    return answer;
}

// Last-Event-ID wins over ?after=; without either, from now on.
Result<Answer> open_events(const RouteContext& context, const Call& call) {
    Answer answer;
    answer.events_after = context.ledger.status().height;
    const auto after =
        call.last_event_id.empty() ? call.parameter("after") : std::optional(call.last_event_id);
    if (after) {
        SANQUAN_TRY_ASSIGN(const Height sent, parse_height(*after));
        if (sent < answer.events_after) {
            const auto next = context.ledger.block(sent.next());
            // Else the stream would end at once, and its client come back for the same for ever.
            if (!next && next.error().code == Code::kHistoryPruned) {
                return tl::unexpected(next.error());
            }
        }
        answer.events_after = sent;
    }
    return answer;
}

}  // namespace

void add_node_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kGetStatus, public_read(context, [context](const Call&, const MaybeViewer&) {
                   return show_status(*context);
               }));
    router.add(api::kGetGenesis,
               public_read(context, [context](const Call& call, const MaybeViewer&) {
                   return show_genesis(*context, call);
               }));
    router.add(api::kListCheckpoints,
               public_read(context, [context](const Call&, const MaybeViewer&) {
                   return show_checkpoints(*context);
               }));
    router.add(api::kFollowEvents,
               public_read(context, [context](const Call& call, const MaybeViewer&) {
                   return open_events(*context, call);
               }));
    router.add(api::kListEvidence, public_read(context, [context](const Call&, const MaybeViewer&) {
                   return show_evidence(*context);
               }));
    router.add(api::kGetReadiness, [context](const Call&) { return show_readiness(*context); });
    router.add(api::kGetHealth, [context](const Call&) { return show_health(*context); });
    router.add(api::kGetMetrics, [context](const Call& call) {
        // A budget of its own, so that other reads from the scraper's address do not make it blind.
        const std::string budget = "metrics " + call.remote;
        const auto now = AdmissionGate::Clock::now();
        if (!context->gate.spend(budget, now)) {
            return problem(
                Error{Code::kRateLimited, "too many metrics requests from " + call.remote},
                call.language);
        }
        context->gate.charge(budget, kMetricsTokens - 1, now);
        return show_metrics(*context);
    });
}

}  // namespace sanquan::node
