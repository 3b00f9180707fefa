// Where pruned history has too few copies. The ledger works all the same, so no exit code changes.

#include <algorithm>
#include <cstdint>
#include <optional>

#include "client/cli/health/block_holders.h"
#include "client/cli/health/history_report.h"

namespace sanquan::cli {
namespace {

constexpr std::uint64_t kBackupHourMs = 3'600'000;

std::optional<Finding> too_few_archives(const NodeState& pruner,
                                        const std::vector<NodeState>& states) {
    const std::string& name = pruner.address.name;
    if (pruner.confirmations == 1) {
        const bool has_two = pruner.confirming.size() > 1 ||
                             std::ranges::count(states, true, &NodeState::is_archive) > 1;
        return Finding{false,
                       name,
                       {"pruning rests on one archive node, so one bad disk can cost history",
                        "裁剪仅依赖一个归档节点，一块磁盘损坏就可能丢失历史"},
                       has_two ? Bilingual{"set history.confirmations = 2 in node.toml, restart "
                                           "the node, and run sanquan status",
                                           "请在 node.toml 中设置 history.confirmations = "
                                           "2，重启节点后运行 sanquan status"}
                               : Bilingual{"add a second audit node (sanquan node admit --help), "
                                           "then set history.confirmations = 2 in node.toml",
                                           "请增加一个审计节点（sanquan node admit --help），再在 "
                                           "node.toml 中设置 history.confirmations = 2"}};
    }
    if (pruner.confirming.size() >= pruner.confirmations || pruner.is_starting()) {
        return std::nullopt;
    }
    return Finding{false,
                   name,
                   bilingual("pruning needs {0} archive nodes, but hears from {1}",
                             "裁剪需要 {0} 个归档节点确认，目前只有 {1} 个", pruner.confirmations,
                             pruner.confirming.size()),
                   {"start or repair the others (sanquan audit status); if the network has too "
                    "few, add one (sanquan node admit --help)",
                    "请启动或修复其余归档节点（sanquan audit "
                    "status）；若数量不足，请增加节点（sanquan node admit --help）"}};
}

// Blocks that came after the backup and have left the validators are on the archives' disks alone.
std::optional<Finding> old_backup(const NodeState& archive, std::uint64_t keep_hours,
                                  std::uint64_t now_ms) {
    if (!archive.is_archive || !archive.last_backup_ms) {
        return std::nullopt;
    }
    const std::uint64_t hours =
        (now_ms - std::min(now_ms, *archive.last_backup_ms)) / kBackupHourMs;
    const bool has_none = *archive.last_backup_ms == 0;
    if (!has_none && hours < keep_hours) {
        return std::nullopt;
    }
    return Finding{
        false, archive.address.name,
        has_none
            ? bilingual("has no recorded backup, and other nodes keep only {0} hours",
                        "没有备份记录，而其他节点仅保留 {0} 小时的历史", keep_hours)
            : bilingual("its last backup is {0} hours old, and other nodes keep only {1} hours",
                        "上次备份已是 {0} 小时前，而其他节点仅保留 {1} 小时的历史", hours,
                        keep_hours),
        bilingual("back it up to another disk more often than every {0} hours: sanquan-node backup "
                  "--config node.toml --to FOLDER",
                  "请将其备份到另一块磁盘，间隔须短于 {0} 小时：sanquan-node backup --config "
                  "node.toml --to 目录",
                  keep_hours)};
}

std::optional<Finding> unheld_history(const std::vector<NodeState>& states) {
    // A profile may lack the node that has them, and a damaged node has a finding of its own.
    const bool is_unsure = std::ranges::any_of(states, [&](const NodeState& state) {
        return !state.confirming.empty() || !state.damaged_files.empty() ||
               state.seen.size() > states.size();
    });
    const auto gap = find_unheld(states, first_kept_block(states));
    if (!gap || is_unsure) {
        return std::nullopt;
    }
    return Finding{
        true, "history",
        bilingual("none of the nodes that answer has blocks {0} to {1}",
                  "有应答的节点均没有区块 {0} 至 {1}", gap->first, gap->last),
        then({"keep every backup and old data directory, and start or repair an archive node: "
              "sanquan-node repair --help",
              "请保留所有备份和旧数据目录，并启动或修复归档节点：sanquan-node repair --help"},
             loss_advice())};
}

}  // namespace

Findings history_warnings(const std::vector<NodeState>& states) {
    Findings warnings;
    // Nodes with the same warning share one entry.
    const auto add = [&](const std::optional<Finding>& warning) {
        if (!warning) {
            return;
        }
        const auto same = std::ranges::find_if(warnings, [&](const Finding& known) {
            return known.what.english == warning->what.english;
        });
        if (same == warnings.end()) {
            warnings.push_back(*warning);
        } else {
            same->subject += ", " + warning->subject;
        }
    };
    add(unheld_history(states));
    std::optional<std::uint64_t> keep_hours;
    std::uint64_t now_ms = 0;  // of the ledger, by which nodes prune
    for (const NodeState& state : states) {
        now_ms = std::max(now_ms, state.time_ms);
        if (state.keep_hours > 0) {
            keep_hours = std::min(keep_hours.value_or(state.keep_hours), state.keep_hours);
            add(too_few_archives(state, states));
        }
    }
    for (const NodeState& state : states) {
        add(keep_hours ? old_backup(state, *keep_hours, now_ms) : std::nullopt);
    }
    return warnings;
}

}  // namespace sanquan::cli
