#include "client/cli/health/block_holders.h"

#include <algorithm>

namespace sanquan::cli {
namespace {

bool has_sound_blocks(const NodeState& state) {
    return state.answered && !state.diverged && state.damaged_files.empty() &&
           std::ranges::all_of(state.damaged_stores,
                               [](const std::string& store) { return store.starts_with("index"); });
}

}  // namespace

std::uint64_t first_kept_block(const std::vector<NodeState>& states) {
    const auto newest = std::ranges::max_element(states, {}, &NodeState::height);
    return newest == states.end() ? 1 : std::max<std::uint64_t>(newest->lost_before, 1);
}

std::optional<UnheldBlocks> find_unheld(const std::vector<NodeState>& states, std::uint64_t first) {
    std::vector<const NodeState*> holders;
    for (const NodeState& state : states) {
        if (has_sound_blocks(state)) {
            holders.push_back(&state);
        }
    }
    std::ranges::sort(holders, {}, &NodeState::whole_from);
    for (const NodeState* holder : holders) {
        if (holder->whole_from > first) {
            return UnheldBlocks{first, holder->whole_from - 1, holder->address.name};
        }
        first = std::max(first, holder->height + 1);
    }
    return std::nullopt;
}

bool is_history_held(const std::vector<NodeState>& states, std::uint64_t first) {
    const auto is_current = [](const NodeState& state) {
        return has_sound_blocks(state) && state.readiness != "catching_up" &&
               state.readiness != "stalled";
    };
    return std::ranges::any_of(states, is_current) && !find_unheld(states, first);
}

Bilingual repair_advice(bool is_held_elsewhere, const std::string& command) {
    if (is_held_elsewhere) {
        return bilingual("other nodes have the blocks. While the node is stopped, run: {0}",
                         "其他节点存有这些区块。请在节点停止后执行：{0}", command);
    }
    return bilingual(
        "keep its folder, which may hold the only copy of some blocks. While the node is stopped, "
        "name every backup and every folder that was moved aside: {0} --from FOLDER",
        "请保留其目录，部分区块可能仅存于此。请在节点停止后执行以下命令，并列出所有备份及此前移走的"
        "目录：{0} --from 目录",
        command);
}

Bilingual loss_advice() {
    return {
        "If no copy exists, see \"Record a loss\" in docs/operate/history.md (sanquan govern "
        "record-loss)",
        "若确无任何副本，请参阅 docs/operate/history.md 的“Record a loss”一节（sanquan govern "
        "record-loss）"};
}

}  // namespace sanquan::cli
