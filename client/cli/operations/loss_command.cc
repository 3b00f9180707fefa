// `sanquan govern record-loss`: shows which blocks the nodes still hold, and proposes to record the earlier ones as lost.
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <iostream>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/cli/operations/commands.h"
#include "client/cli/operations/proposal_flags.h"
#include "client/cli/queries/node_status.h"
#include "client/cli/shell/confirm.h"

namespace sanquan::cli {
namespace {

constexpr std::uint64_t kLossSinceRules = 4;

struct LossFlags : ProposalOptions {
    std::optional<std::uint64_t> first_block;
    bool anyway = false;
};

// The first block from which sound nodes reach the newest one without a hole.
std::uint64_t oldest_held_block(std::vector<NodeState> states) {
    std::ranges::sort(states, std::greater<>(), &NodeState::height);
    std::uint64_t oldest = states.front().height;
    for (const NodeState& state : states) {
        if (state.answered && state.damaged_files.empty() && state.height + 1 >= oldest) {
            oldest = std::min(oldest, state.whole_from);
        }
    }
    return oldest;
}

std::string held_blocks_table(const Context& context, const std::vector<NodeState>& states) {
    std::vector<std::vector<std::string>> rows{
        {context.say("node", "节点"), context.say("blocks", "所存区块")}};
    for (const NodeState& state : states) {
        std::string held = context.say("{0} to {1}", "{0} 至 {1}", state.whole_from, state.height);
        if (!state.answered) {
            held = context.say("no answer", "无应答");
        } else if (!state.damaged_files.empty()) {
            held = context.say("{0}, damaged", "{0}，有损坏", held);
        }
        rows.push_back({state.address.name, std::move(held)});
    }
    return table(context, rows);
}

// One line for each node that may hold some of the blocks from `recorded` on and before `first`.
std::string holder_warnings(const Context& context, const std::vector<NodeState>& states,
                            std::uint64_t recorded, std::uint64_t first) {
    std::string lines;
    for (const NodeState& state : states) {
        const std::string& name = state.address.name;
        const std::uint64_t from = std::max({state.whole_from, recorded, std::uint64_t{1}});
        const std::uint64_t to = std::min(state.height, first - 1);
        if (!state.answered) {
            lines += context.say(
                "warning: {0} does not answer, and may hold older blocks; start it first\n",
                "警告：{0} 无应答，可能仍存有更早的区块；请先启动该节点\n", name);
        } else if (from <= to && !state.damaged_files.empty()) {
            lines += context.say(
                "warning: {0} is damaged, but may hold most of blocks {1} to {2}; run "
                "`sanquan-node repair` there first\n",
                "警告：{0} 虽有损坏，区块 {1} 至 {2} 可能大多完好；请先在该节点运行 `sanquan-node "
                "repair`\n",
                name, from, to);
        } else if (from <= to) {
            lines += context.say(
                "warning: {0} still holds blocks {1} to {2}; save them with `sanquan-node backup` "
                "first\n",
                "警告：{0} 仍存有区块 {1} 至 {2}；请先用 `sanquan-node backup` 备份\n", name, from,
                to);
        }
    }
    return lines;
}

Status confirm_despite(const Context& context, const LossFlags& flags,
                       const std::string& warnings) {
    std::cerr << warnings;
    if (warnings.empty() || flags.anyway ||
        (can_ask(context) && ask_yes(context.say("Propose it anyway?", "仍要提交提案吗？")))) {
        return {};
    }
    return fail(Code::kNotConfirmed,
                context.say("nothing was proposed; follow the warnings, or add --anyway",
                            "未提交提案；请按警告处理，或加上 --anyway"));
}

Status check_may_record(const Context& context, const LossFlags& flags, const NodeState& newest) {
    if (!newest.answered) {
        return fail(Code::kUnreachable, context.say("no node answers; run `sanquan doctor`",
                                                    "没有节点应答；请运行 `sanquan doctor`"));
    }
    if (newest.rules < kLossSinceRules) {
        return fail(Code::kParameterUnknown,
                    context.say("a loss can be recorded from rules version 4 on; first run "
                                "`sanquan govern upgrade --rules {0} --as {1}`",
                                "规则版本 4 起才能登记历史丢失；请先运行 `sanquan govern upgrade "
                                "--rules {0} --as {1}`",
                                newest.rules + 1, flags.sending.as));
    }
    if (flags.first_block > newest.height) {
        return fail(
            Code::kParameterOutOfBounds,
            context.say("the ledger ends at block {0}; leave out --first-block to keep all that "
                        "the nodes hold",
                        "账本目前只到区块 {0}；去掉 --first-block 即可保留各节点现存的全部区块",
                        newest.height));
    }
    return {};
}

Status propose_loss(Context& context, const LossFlags& flags) {
    // It ignores --node, because a node that is left out may hold the last copy.
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const auto states = ask_nodes(profile->nodes, std::chrono::seconds(5));
    const NodeState newest =
        states.empty() ? NodeState() : std::ranges::max(states, {}, [](const NodeState& state) {
            return std::pair(state.answered, state.height);
        });
    std::cerr << held_blocks_table(context, states);
    SANQUAN_TRY(check_may_record(context, flags, newest));
    const std::uint64_t oldest = oldest_held_block(states);
    const std::uint64_t first = flags.first_block.value_or(oldest);
    const std::string claim =
        first > 1 ? context.say("Blocks 1 to {0} are lost", "区块 1 至 {0} 已丢失", first - 1)
                  : context.say("No history is lost", "历史完整无缺");
    if (first == newest.lost_before) {
        show(context, {{"first_block", std::to_string(first)}, {"proposed", false}},
             context.say("{0}. The ledger says so already, so nothing was proposed.",
                         "{0}。账本的记录与此一致，无需提案。", claim));
        return {};
    }
    std::cerr << context.say("To be recorded: {0}. Archives must keep every block from {1} on.\n",
                             "拟登记：{0}。归档节点须保存自区块 {1} 起的全部区块。\n", claim,
                             first);
    std::string warnings = first > newest.lost_before
                               ? holder_warnings(context, states, newest.lost_before, first)
                               : "";
    if (first < oldest) {
        warnings += context.say(
            "warning: the sound nodes begin at block {0}, so pruning waits until an archive begins "
            "at {1}\n",
            "警告：完好节点的区块始于 {0}，须有归档节点补齐至区块 {1} 后才会继续裁剪\n", oldest,
            first);
    }
    SANQUAN_TRY(confirm_despite(context, flags, warnings));
    wire::Operation operation;
    auto& change = *operation.mutable_submit_proposal()->mutable_set_rule_parameter();
    change.set_name("history.first_block");
    change.set_value(first);
    change.set_activation_height(flags.height);
    return propose_action(context, flags, claim, std::move(operation));
}

}  // namespace

void add_loss_command(Subcommand& app, Context& context) {
    auto* command = app.get_subcommand("govern")->add_command(
        "record-loss", "Propose to record that the oldest blocks are lost, or were found again",
        "提议登记早期区块已丢失，或已找回", "sanquan govern record-loss --as leading-group-1");
    const auto flags = std::make_shared<LossFlags>();
    command->add_options(
        {{"--first-block", &flags->first_block,
          "First block that archives must keep (default: the oldest that the nodes hold)",
          "归档节点须保存的首个区块（默认：各节点现存最早的区块）"},
         {"--anyway", &flags->anyway, "Propose despite the warnings", "即使有警告也提交提案"}});
    add_proposal_flags(command, context, *flags);
    on_call(command, context, [&context, flags] { return propose_loss(context, *flags); });
}

}  // namespace sanquan::cli
