#include "client/cli/health/history_report.h"

#include <algorithm>

namespace sanquan::cli {

void add_history_symptom(const NodeState& state, std::vector<Symptom>& symptoms) {
    const std::string& name = state.address.name;
    if (state.history_problem.empty()) {
        return;
    }
    if (state.keep_hours == 0) {
        symptoms.push_back(
            {{"no archive", "非归档节点"},
             {false,
              name,
              state.first_height > 0
                  ? bilingual("is no archive node: its blocks begin at {0}",
                              "不能作为归档节点：其区块始于高度 {0}", state.first_height)
                  : Bilingual{"is no archive node while its data is damaged",
                              "数据损坏期间不能作为归档节点"},
              {"restore an archive node's backup (sanquan-node restore), or set history.archive = "
               "false in its node.toml",
               "请恢复归档节点的备份（sanquan-node restore），或在其 node.toml 中设置 "
               "history.archive = false"}}});
    } else if (state.unconfirmed_blocks > 0) {
        symptoms.push_back(
            {{"does not prune", "未裁剪"},
             {false,
              name,
              bilingual("keeps {0} old blocks, because no archive node has confirmed them",
                        "有 {0} 个旧区块未获归档节点确认，因此未裁剪", state.unconfirmed_blocks),
              {"start or repair the archive node, and check it with sanquan audit status "
               "(docs/operating/install.md, \"Prune old history\")",
               "请启动或修复归档节点，并用 sanquan audit status 检查（见 "
               "docs/operating/install.md 的“Prune old history”一节）"}}});
    } else {
        symptoms.push_back({{"does not prune", "未裁剪"},
                            {false,
                             name,
                             bilingual("{0}", "裁剪已暂停（{0}）", state.history_problem),
                             {"check its disk, and look for pruning_held in its log",
                              "请检查其磁盘，并在其日志中查找 pruning_held"}}});
    }
}

bool is_history_held(const std::vector<NodeState>& states, std::uint64_t height) {
    std::uint64_t pruned_to = 0;
    for (const NodeState& state : states) {
        pruned_to = std::max(pruned_to, state.first_height);
    }
    return std::ranges::any_of(states, [&](const NodeState& state) {
        return state.answered && state.damaged_files.empty() && state.first_height <= height + 1 &&
               state.height + 1 >= pruned_to;
    });
}

void add_gap_symptom(const NodeState& state, const std::vector<NodeState>& states,
                     std::vector<Symptom>& symptoms) {
    if (state.readiness != "stalled" || !state.damaged_files.empty() ||
        is_history_held(states, state.height)) {
        return;
    }
    symptoms.push_back(
        {{"lacks blocks", "缺少区块"},
         {true,
          state.address.name,
          bilingual("needs block {0}, which the nodes that answer have pruned or lost",
                    "需要区块 {0}，而有应答的节点均已将其裁剪或丢失", state.height + 1),
          {"start or restore an archive node; or stop a validator, set catch_up.snapshot_blocks "
           "= 10, remove its state/ and blocks/, and it takes a snapshot",
           "请启动或恢复归档节点；验证节点也可在停止后设置 catch_up.snapshot_blocks = 10，删除 "
           "state/ 和 blocks/，改从快照启动"}}});
}

std::string history_text(const Context& context, const std::vector<NodeState>& states) {
    std::string text;
    std::string archives;
    for (const NodeState& state : states) {
        const std::string& name = state.address.name;
        if (state.keep_hours > 0) {
            text += context.say("{0} keeps {1} hours of history, from block {2} on\n",
                                "{0} 保留 {1} 小时的历史，自区块 {2} 起\n", name, state.keep_hours,
                                state.first_height);
        } else if (state.is_archive && is_history_held(states, 0)) {
            archives += context.say("{0} is an archive node: it keeps every block\n",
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
            {"problem", state.history_problem}};
}

}  // namespace sanquan::cli
