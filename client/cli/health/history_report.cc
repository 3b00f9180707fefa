#include "client/cli/health/history_report.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "client/cli/health/block_holders.h"

namespace sanquan::cli {
namespace {

// A node that gets no block for so long is not being served.
constexpr std::uint64_t kUnservedQuietMs = 5'000;

Finding late_archive_finding(const NodeState& state, const std::vector<NodeState>& states) {
    const bool is_held = is_history_held(states, first_kept_block(states));
    return {
        false, state.address.name,
        bilingual("is no archive node: its blocks begin at {0}",
                  "不能作为归档节点：其区块始于高度 {0}", state.whole_from),
        then(repair_advice(is_held),
             is_held
                 ? Bilingual{"If it need not be an archive, set history.archive = false in its "
                             "node.toml",
                             "若无需作为归档节点，请在其 node.toml 中设置 history.archive = false"}
                 : loss_advice())};
}

Finding unconfirmed_finding(const NodeState& state) {
    return {
        false,
        state.address.name,
        state.confirmations == 1
            ? bilingual("keeps {0} old blocks, because no archive node has confirmed them",
                        "有 {0} 个旧区块未获归档节点确认，因此未裁剪", state.unconfirmed_blocks)
            : bilingual(
                  "keeps {0} old blocks, because fewer than {1} archive nodes have confirmed them",
                  "有 {0} 个旧区块未获 {1} 个归档节点确认，因此未裁剪", state.unconfirmed_blocks,
                  state.confirmations),
        {"start or repair the archive nodes, and check them with sanquan audit status "
         "(docs/operate/history.md, \"Prune old history\")",
         "请启动或修复归档节点，并用 sanquan audit status 检查（见 docs/operate/history.md "
         "的“Prune old history”一节）"}};
}

// The listed nodes that may have the block that `state` needs next: those that did not say, and damaged ones too.
std::vector<SeenNode> possible_holders(const NodeState& state,
                                       const std::vector<NodeState>& states) {
    std::vector<SeenNode> nodes = state.seen;
    std::erase_if(nodes, [&](const SeenNode& node) {
        const auto other = std::ranges::find(states, node.name, &NodeState::name);
        return other != states.end() && other->answered &&
               (other->whole_from > state.height + 1 || other->height <= state.height);
    });
    return nodes;
}

Bilingual gap_advice(const NodeState& state, const UnheldBlocks& gap, bool is_recorded) {
    Bilingual begin_later = bilingual(
        "stop it, move its data directory to a safe place and keep it, and restore a new backup of "
        "{0}: sanquan-node restore --config node.toml --from BACKUP",
        "请停止该节点，将其数据目录移至别处妥善保存，再恢复 {0} 的最新备份：sanquan-node restore "
        "--config node.toml --from 备份目录",
        gap.next_holder);
    if (is_recorded) {
        return begin_later;
    }
    return then(repair_advice(/*is_held_elsewhere=*/false),
                state.role == "validator"
                    ? bilingual("If no copy exists, {0}", "若确无任何副本，{1}",
                                begin_later.english, begin_later.chinese)
                    : loss_advice());
}

}  // namespace

void add_history_symptom(const NodeState& state, const std::vector<NodeState>& states,
                         std::vector<Symptom>& symptoms) {
    const std::string& name = state.address.name;
    if (state.history_problem.empty()) {
        return;
    }
    if (state.keep_hours == 0 && state.whole_from > state.lost_before) {
        symptoms.push_back({{"no archive", "非归档节点"}, late_archive_finding(state, states)});
    } else if (state.keep_hours == 0) {
        symptoms.push_back(
            {{"no archive", "非归档节点"},
             {false,
              name,
              {"is no archive node while its data is damaged", "数据损坏期间不能作为归档节点"},
              {"it confirms blocks again once it is repaired", "修复完成后，节点将恢复确认区块"}}});
    } else if (state.unconfirmed_blocks > 0) {
        symptoms.push_back({{"does not prune", "未裁剪"}, unconfirmed_finding(state)});
    } else {
        symptoms.push_back({{"does not prune", "未裁剪"},
                            {false,
                             name,
                             bilingual("{0}", "裁剪已暂停（{0}）", state.history_problem),
                             {"check its disk, and look for pruning_held in its log",
                              "请检查其磁盘，并在其日志中查找 pruning_held"}}});
    }
}

std::optional<Symptom> find_gap_symptom(const NodeState& state,
                                        const std::vector<NodeState>& states) {
    const bool is_stalled = state.readiness == "stalled";
    const bool takes_snapshot =
        state.awaits_snapshot || (state.height == 0 && state.role == "validator");
    const bool is_pruned_away = std::ranges::any_of(
        states, [&](const NodeState& other) { return other.whole_from > state.height + 1; });
    if (!is_pruned_away || (takes_snapshot && !is_stalled)) {
        return std::nullopt;
    }
    const auto holders = possible_holders(state, states);
    const bool may_be_served = std::ranges::any_of(holders, &SeenNode::connected);
    const bool is_stuck = is_stalled || state.quiet_ms >= kUnservedQuietMs;
    const auto gap = find_unheld(states, state.height + 1);
    if (gap ? may_be_served && !is_stuck : may_be_served || !is_stuck || holders.empty()) {
        return std::nullopt;
    }
    std::string names;
    for (const SeenNode& node : holders) {
        names += (names.empty() ? "" : ", ") + node.name;
    }
    Finding finding{true, state.address.name, {}, {}};
    if (!gap) {
        finding.what = bilingual("needs block {0}, but is connected to no node that has it",
                                 "需要区块 {0}，但未连接任何存有该区块的节点", state.height + 1);
        finding.action =
            bilingual("add {0} to [[peers]] in its node.toml, open the peer port, and restart it",
                      "请将 {0} 加入其 node.toml 的 [[peers]]，开放节点间端口后重启", names);
    } else if (gap->last < first_kept_block(states)) {
        finding.what =
            bilingual("needs blocks {0} to {1}, which are recorded as lost",
                      "需要区块 {0} 至 {1}，而这些区块已登记为丢失", gap->first, gap->last);
        finding.action = gap_advice(state, *gap, /*is_recorded=*/true);
    } else {
        finding.what = bilingual(
            "needs blocks {0} to {1}, which the nodes that answer have pruned or lost",
            "需要区块 {0} 至 {1}，而有应答的节点均已将其裁剪或丢失", gap->first, gap->last);
        finding.action = gap_advice(state, *gap, /*is_recorded=*/false);
        if (!holders.empty()) {
            finding.action = then(
                bilingual("first start or repair {0}, which may have them. If that does not help,",
                          "{0} 可能存有这些区块，请先将其启动或修复。若仍无效，", names),
                finding.action);
        }
    }
    return Symptom{{"lacks blocks", "缺少区块"}, finding};
}

std::string loss_line(const Context& context, const std::vector<NodeState>& states) {
    const std::uint64_t first = first_kept_block(states);
    return first == 1 ? ""
                      : context.say("Blocks 1 to {0} are recorded as lost\n",
                                    "区块 1 至 {0} 已登记为丢失\n", first - 1);
}

std::string history_text(const Context& context, const std::vector<NodeState>& states) {
    std::string text = loss_line(context, states);
    std::string archives;
    for (const NodeState& state : states) {
        const std::string& name = state.address.name;
        if (state.keep_hours > 0) {
            text += context.say("{0} keeps {1} hours of history, from block {2} on\n",
                                "{0} 保留 {1} 小时的历史，自区块 {2} 起\n", name, state.keep_hours,
                                state.first_height);
        } else if (state.is_archive && is_history_held(states, state.height + 1)) {
            archives +=
                state.whole_from > 1
                    ? context.say("{0} is an archive node: it keeps every block from {1} on\n",
                                  "{0} 是归档节点，保留自区块 {1} 起的全部区块\n", name,
                                  state.whole_from)
                    : context.say("{0} is an archive node: it keeps every block\n",
                                  "{0} 是归档节点，保留全部区块\n", name);
        }
    }
    return text.empty() ? text : text + archives;
}

boost::json::object history_json(const NodeState& state) {
    return {{"first_height", std::to_string(state.first_height)},
            {"keep_hours", state.keep_hours},
            {"archive", state.is_archive},
            {"unconfirmed_blocks", std::to_string(state.unconfirmed_blocks)},
            {"problem", state.history_problem},
            {"whole_from", std::to_string(state.whole_from)},
            {"lost_before", std::to_string(state.lost_before)},
            {"confirmations", state.confirmations},
            {"confirming", boost::json::array(state.confirming.begin(), state.confirming.end())},
            {"last_backup_ms", std::to_string(state.last_backup_ms.value_or(0))}};
}

}  // namespace sanquan::cli
