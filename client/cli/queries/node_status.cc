#include "client/cli/queries/node_status.h"

#include <algorithm>
#include <boost/json/value.hpp>
#include <thread>

#include "client/lib/transaction_builder.h"
#include "client/support/answer.h"
#include "client/support/error_text.h"
#include "client/support/visible.h"
#include "ledger/codec/strict_json.h"
#include "ledger/display/time_left.h"
#include "ledger/model/rules_version.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

void read_health(const json::object& body, TimeMs asked, NodeState& state) {
    constexpr std::uint64_t kClockMsMax = 1ULL << 60U;  // so that differences cannot overflow
    constexpr std::size_t kSeenMax = 4'096;
    const json::object& health = member_object(body, "health");
    state.readiness = member_text(health, "state");
    state.wrong_vote_key = member_is_true(health, "wrong_vote_key");
    state.awaits_snapshot = member_is_true(health, "awaits_snapshot");
    state.table_alarm = visible(member_text(health, "table_alarm"));
    state.votes_needed = member_number(health, "needed");
    state.blocks_behind = member_number(health, "blocks_behind");
    state.minutes_left = minutes_left_in(member_text(health, "reason"));
    state.quiet_ms = member_number(health, "quiet_ms");
    state.uptime_ms = member_number(health, "uptime_ms");
    if (const auto told = std::min(member_number(health, "clock_ms"), kClockMsMax); told != 0) {
        const auto half = static_cast<std::int64_t>(client::now_ms().value - asked.value) / 2;
        state.clock = ClockReading{static_cast<std::int64_t>(told - asked.value) - half, half};
    }
    for (const json::object& node : member_objects(health, "nodes")) {
        if (state.seen.size() < kSeenMax) {
            state.seen.push_back({visible(member_text(node, "name")),
                                  member_is_true(node, "validator"),
                                  member_is_true(node, "connected"), member_is_true(node, "votes"),
                                  member_is_true(node, "duplicated")});
        }
    }
    const json::object& check = member_object(body, "data_check");
    state.checks_data = member_is_true(check, "enabled");
    state.last_pass_ms = member_number(check, "last_pass_ms");
    for (const json::object& one : member_objects(check, "damaged")) {
        state.damaged_files.push_back(
            {visible(member_text(one, "file")), visible(member_text(one, "reason"))});
    }
    for (const auto& fault : member_object(body, "storage_faults")) {
        state.damaged_stores.push_back(visible(fault.key()));
    }
    for (const std::string& name : member_texts(body, "evidence_against")) {
        state.accused.push_back(visible(name));
    }
}

void read_kept_history(const json::object& history, NodeState& state) {
    state.first_height = member_number(history, "first_height");
    state.whole_from = std::max(state.first_height, member_number(history, "whole_from"));
    state.lost_before = member_number(history, "lost_before");
    state.keep_hours = member_number(history, "keep_hours");
    state.unconfirmed_blocks = member_number(history, "unconfirmed_blocks");
    state.is_archive = member_is_true(history, "archive");
    state.history_problem = visible(member_text(history, "problem"));
    state.confirmations = std::max<std::uint64_t>(member_number(history, "confirmations"), 1);
    for (const std::string& name : member_texts(history, "confirming")) {
        state.confirming.push_back(visible(name));
    }
    // Released nodes name only one.
    if (const auto one = member_text(history, "confirmed_by");
        state.confirming.empty() && !one.empty()) {
        state.confirming.push_back(visible(one));
    }
    if (history.contains("last_backup_ms")) {
        state.last_backup_ms = member_number(history, "last_backup_ms");
    }
}

NodeState ask(const client::NodeAddress& node, std::chrono::milliseconds timeout) {
    NodeState state;
    state.address = node;
    state.name = node.name;
    client::HttpClient http(node);
    client::HttpRequest request;
    request.target = "/v1/status";
    const TimeMs asked = client::now_ms();
    const auto response = http.request(request, timeout);
    if (!response) {
        state.failure = to_string(response.error());
        return state;
    }
    const auto document = parse_strict_json(response->body);
    const auto* body = document ? document->if_object() : nullptr;
    if (response->status != 200 || body == nullptr) {
        state.failure = "HTTP " + std::to_string(response->status);
        return state;
    }
    state.answered = true;
    read_health(*body, asked, state);
    state.name = visible(member_text(*body, "name"));
    read_kept_history(member_object(*body, "history"), state);
    state.epoch = member_number(*body, "epoch");
    state.role = member_text(*body, "role");
    state.build = member_text(*body, "build");
    state.height = member_number(*body, "height");
    state.view = member_number(*body, "view");
    state.time_ms = member_number(*body, "time_ms");
    state.state_root = member_text(*body, "state_root");
    state.peers = member_number(*body, "peers_connected");
    state.pool = member_number(*body, "pool_transactions");
    // The first release reports no versions.
    state.rules = std::max<std::uint64_t>(member_number(*body, "rules"), kFirstRules);
    state.rules_known = std::max<std::uint64_t>(member_number(*body, "rules_known"), kFirstRules);
    state.next_rules = member_number(*body, "next_rules");
    state.next_rules_height = member_number(*body, "next_rules_height");
    state.diverged = member_is_true(*body, "diverged");
    state.divergence = member_text(*body, "divergence");
    state.halted = member_text(*body, "halted");
    state.abstaining = member_text(*body, "abstaining");
    state.device_fault = member_text(*body, "device_fault");
    return state;
}

}  // namespace

std::vector<NodeState> ask_nodes(const std::vector<client::NodeAddress>& nodes,
                                 std::chrono::milliseconds timeout) {
    std::vector<NodeState> states(nodes.size());
    std::vector<std::thread> threads;
    threads.reserve(nodes.size());
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        threads.emplace_back([&, i] { states[i] = ask(nodes[i], timeout); });
    }
    for (auto& thread : threads) {
        thread.join();
    }
    return states;
}

std::string state_word(const Context& context, const NodeState& state, const char* well) {
    if (!state.answered && !state.device_fault.empty()) {
        return paint(context, 'r', state.device_fault);
    }
    return !state.answered            ? paint(context, 'r', context.say("down", "未响应"))
           : state.diverged           ? paint(context, 'r', context.say("diverged", "分歧"))
           : !state.halted.empty()    ? paint(context, 'r', context.say("halted", "停止签名"))
           : state.abstaining.empty() ? paint(context, 'g', well)
                                      : paint(context, 'y', context.say("abstaining", "弃权"));
}

std::string reasons(const Context& context, const std::vector<NodeState>& states) {
    std::string text;
    for (const NodeState& state : states) {
        const std::string& name = state.address.name;
        if (!state.answered) {
            text += context.say("{0} does not answer: {1}\n", "{0} 未响应：{1}\n", name,
                                message_text(context, state.failure));
        }
        if (state.diverged) {
            text += context.say("{0} diverged: {1}\n", "{0} 分歧：{1}\n", name,
                                message_text(context, state.divergence));
        }
        if (!state.halted.empty()) {
            text += context.say("{0} halted: {1}\n", "{0} 停止签名：{1}\n", name,
                                message_text(context, state.halted));
        }
        if (!state.abstaining.empty()) {
            text += context.say("{0} abstains: {1}\n", "{0} 弃权：{1}\n", name,
                                message_text(context, state.abstaining));
        }
    }
    return text;
}

}  // namespace sanquan::cli
