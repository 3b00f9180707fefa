// Events about nodes: one when a node's condition changes, including its recovery.
#include <algorithm>

#include "client/cli/queries/root_comparison.h"
#include "client/cli/shell/command.h"
#include "client/cli/watch/commands.h"
#include "client/support/answer.h"
#include "client/support/error_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr std::uint64_t kStalledAfterMs = 30'000;

struct Condition {
    const char* word;
    fmt::format_string<const std::string&> english;  // {0} is the node's name
    fmt::format_string<const std::string&> chinese;
    std::string detail = {};
};

Condition condition_of(const NodeState& node, bool is_stalled) {
    if (!node.answered) {
        return {"down", "Node {0} does not answer.", "节点 {0} 未响应。", node.failure};
    }
    if (node.diverged) {
        return {"diverged", "Node {0} disagrees with other nodes.", "节点 {0} 与其他节点不一致。",
                node.divergence};
    }
    if (!node.halted.empty()) {
        return {"halted", "Node {0} has stopped signing.", "节点 {0} 已停止签名。", node.halted};
    }
    if (is_stalled) {
        return {"stalled", "Node {0} has work but adds no blocks.",
                "节点 {0} 有待处理的内容，但高度不再增长。"};
    }
    if (!node.abstaining.empty()) {
        return {"abstaining", "Node {0} may not vote for now.", "节点 {0} 暂时不能投票。",
                node.abstaining};
    }
    return {"well", "Node {0} is well again.", "节点 {0} 已恢复正常。"};
}

boost::json::object health_event(const Context& context, const NodeState& node,
                                 const Condition& condition, TimeMs now) {
    const std::string& name = node.address.name;
    const std::string time = std::to_string(now.value);
    std::string text = context.say(condition.english, condition.chinese, visible(name));
    text.append(condition.detail.empty() ? "" : "\n  ")
        .append(message_text(context, condition.detail));
    text.append(context.say("\n  next: sanquan status", "\n  下一步：sanquan status"));
    return {{"id", "node-health/" + name + '/' + time},
            {"type", "node-health"},
            {"text", text},
            {"data",
             {{"node", name},
              {"condition", condition.word},
              {"detail", condition.detail},
              {"time", time}}}};
}

}  // namespace

std::vector<NodeState> load_health(const std::vector<client::NodeAddress>& addresses) {
    auto nodes = ask_nodes(addresses, client::kConnectTimeout);
    for (const Disagreement& disagreement : find_disagreements(nodes)) {
        const auto dissenters = disagreement.dissenters();
        for (NodeState& node : nodes) {
            node.diverged = node.diverged || std::ranges::count(dissenters, node.address.name) > 0;
        }
    }
    return nodes;
}

void note_health(const Context& context, const std::vector<NodeState>& nodes, TimeMs now,
                 notices::WatchState& state) {
    for (const NodeState& node : nodes) {
        auto& entry = state.nodes[node.address.name];
        if (!entry.is_object()) {
            entry = boost::json::object{{"condition", "well"}};
        }
        auto& known = entry.get_object();
        // An idle ledger makes no blocks, so only time with work counts.
        const bool has_work =
            node.answered && (node.pool > 0 || std::ranges::any_of(nodes, [&](const auto& other) {
                                  return other.height > node.height;
                              }));
        const bool has_moved = member_number(known, "height") != node.height;
        known["height"] = std::to_string(node.height);
        if (!has_work) {
            known.erase("since_ms");
        } else if (has_moved || !known.contains("since_ms")) {
            known["since_ms"] = std::to_string(now.value);
        }
        // Waiting transactions expire, so only a new block ends a stall.
        const bool is_stalled =
            (!has_moved && member_text(known, "condition") == "stalled") ||
            (has_work && now.value >= member_number(known, "since_ms") + kStalledAfterMs);
        const Condition condition = condition_of(node, is_stalled);
        if (member_text(known, "condition") != condition.word) {
            known["condition"] = condition.word;
            state.outbox.push_back(health_event(context, node, condition, now));
        }
    }
}

}  // namespace sanquan::cli
