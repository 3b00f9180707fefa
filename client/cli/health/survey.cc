#include "client/cli/health/survey.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "client/cli/health/history_report.h"

namespace sanquan::cli {
namespace {

// Two answers from a busy network differ by fewer blocks, or less time, than this.
constexpr std::uint64_t kLagBlocks = 64;
constexpr std::uint64_t kLagMs = 60'000;

using Symptoms = std::vector<Symptom>;

Quorum quorum_of(const std::vector<SeenNode>& nodes, std::uint64_t needed) {
    Quorum quorum{.needed = needed};
    for (const SeenNode& node : nodes) {
        quorum.validators += node.validator ? 1U : 0U;
        quorum.connected += node.validator && node.connected ? 1U : 0U;
        quorum.voting += node.votes ? 1U : 0U;
    }
    return quorum;
}

const SeenNode* find_seen(const std::vector<SeenNode>& nodes, const std::string& name) {
    const auto found = std::ranges::find(nodes, name, &SeenNode::name);
    return found == nodes.end() ? nullptr : &*found;
}

// Validators count as the best-connected node sees them, because a union over both sides of a partition would invent a
// quorum.
std::vector<SeenNode> merge_register(const NodeState& witness,
                                     const std::vector<NodeState>& states) {
    std::vector<SeenNode> nodes = witness.seen;
    for (SeenNode& node : nodes) {
        for (const NodeState& state : states) {
            const SeenNode* seen = find_seen(state.seen, node.name);
            if (seen == nullptr) {
                continue;
            }
            node.duplicated = node.duplicated || seen->duplicated;
            node.connected = node.connected || (!node.validator && seen->connected);
            // A node knows before the others that it does not vote, or is too far behind to do so.
            if (state.name == node.name) {
                node.votes =
                    node.votes && seen->votes && state.height + kLagBlocks >= witness.height;
            }
        }
    }
    return nodes;
}

Bilingual catching_up_text(std::uint64_t blocks, std::uint64_t minutes) {
    if (blocks == 0) {
        return {"catching up", "正在同步"};
    }
    return minutes == 0
               ? bilingual("catching up, {0} to go", "正在同步，还差 {0} 个区块", blocks)
               : bilingual("catching up, {0} to go, about {1} min left",
                           "正在同步，还差 {0} 个区块，预计还需 {1} 分钟", blocks, minutes);
}

void add_progress(const NodeState& state, const NodeState& newest, Symptoms& symptoms) {
    const std::string& name = state.address.name;
    const std::uint64_t lag = std::max(newest.height - state.height, state.blocks_behind);
    if (state.readiness == "no_quorum") {
        symptoms.push_back(
            {{"no quorum", "不足法定数"},
             {true,
              name,
              quorum_of(state.seen, state.votes_needed).text(),
              {"start the validators that are down; if they run, check the peer ports and "
               "[[peers]] in node.toml",
               "请启动未运行的验证节点；若已运行，请检查节点间端口及 node.toml 的 [[peers]]"}}});
    } else if (state.readiness == "stalled") {
        symptoms.push_back(
            {{"stalled", "停滞"},
             {true,
              name,
              bilingual("stalled: no block for {0} s", "停滞：{0} 秒内没有新区块",
                        state.quiet_ms / 1'000),
              {"check its log and disk; if all nodes stall, look for validators that are frozen or "
               "do not vote",
               "请检查其日志与磁盘；若所有节点均停滞，请排查卡死或未投票的验证节点"}}});
    } else if (state.readiness == "catching_up" || lag > kLagBlocks ||
               (lag > 1 && newest.time_ms > state.time_ms + kLagMs)) {
        symptoms.push_back({{"catching up", "同步中"},
                            {true,
                             name,
                             catching_up_text(lag, state.minutes_left),
                             {"wait; if its height does not rise, check its log",
                              "请稍候；若高度不再增长，请查看其日志"}}});
    }
}

void add_table_alarm(const NodeState& state, Symptoms& symptoms) {
    if (state.table_alarm.empty()) {
        return;
    }
    symptoms.push_back(
        {{"wrong table", "验签表有误"},
         {true,
          state.address.name,
          bilingual("found a signature table wrong, and checks with the library alone: {0}",
                    "发现验签预计算表有误，现仅用密码库验签：{0}", state.table_alarm),
          {"set signatures.tables = false on every validator, run sanquan-node verify-data on a "
           "backup, and report it (docs/reference/incidents.md)",
           "请在所有验证节点上设置 signatures.tables = false，对备份运行 sanquan-node "
           "verify-data，并报告此问题（见 docs/reference/incidents.md）"}}});
}

void add_own_report(const NodeState& state, const std::vector<NodeState>& states,
                    Symptoms& symptoms) {
    add_table_alarm(state, symptoms);
    const std::string& name = state.address.name;
    if (state.wrong_vote_key && state.readiness != "catching_up") {
        symptoms.push_back(
            {{"does not vote", "未投票"},
             {true,
              name,
              {"does not vote: vote_key is not the one that the ledger lists",
               "未投票：vote_key 与账本登记的不一致"},
              {"set keys.vote_key in its node.toml to this epoch's key, and restart it "
               "(docs/operate/keys.md, \"Replace a vote key\"); "
               "after node recover, wait for the next epoch instead",
               "请将其 node.toml 的 keys.vote_key 设为本纪元的密钥并重启（见 "
               "docs/operate/keys.md 的“Replace a vote key”一节）；"
               "若刚执行过 node recover，等待下一纪元即可"}}});
    }
    add_stored_data(state, states, symptoms);
}

// What the others see of a node. `asked` is null if the profile does not know it.
void add_sighting(const SeenNode& node, const NodeState* asked, Symptoms& symptoms) {
    const std::string& name = asked == nullptr ? node.name : asked->address.name;
    const bool is_explained =
        (asked != nullptr && (!asked->is_well() || !asked->abstaining.empty())) ||
        std::ranges::any_of(symptoms, [&](const Symptom& one) {
            return one.finding.serious && one.finding.subject == name;
        });
    if (node.duplicated) {
        symptoms.push_back(
            {{"runs twice", "重复运行"},
             {true,
              name,
              {"two processes may run with this key: its connections keep displacing each other",
               "可能有两个进程在使用该密钥：其连接反复相互顶替"},
              {"have its operator stop one, then run sanquan audit evidence",
               "请其运营方停止其中一个，再运行 sanquan audit evidence"}}});
    }
    if (is_explained) {
        return;
    }
    if (!node.connected) {
        symptoms.push_back(
            {{"not connected", "未连接"},
             {node.validator,
              name,
              {"is listed on the ledger, but is not connected", "已在账本登记，但未连接"},
              {"ask its operator to run sanquan doctor", "请其运营方运行 sanquan doctor"}}});
    } else if (node.validator && !node.votes) {
        symptoms.push_back(
            {{"does not vote", "未投票"},
             {true,
              name,
              {"is connected, but its votes do not arrive", "已连接，但未收到其投票"},
              {"ask its operator to run sanquan doctor", "请其运营方运行 sanquan doctor"}}});
    }
}

void add_accusations(const std::vector<NodeState>& states, Symptoms& symptoms) {
    std::set<std::string> named;
    for (const NodeState& state : states) {
        const std::string& witness = state.address.name;
        for (const std::string& name : state.accused) {
            if (named.insert(name).second) {
                symptoms.push_back(
                    {{"signed twice", "矛盾签名"},
                     {true,
                      name.empty() ? "validators" : name,
                      bilingual("signed conflicting messages, says {0}; two processes may run with "
                                "this key",
                                "据 {0} 报告，签署了相互矛盾的消息；可能有两个进程在使用该密钥",
                                witness),
                      {"run sanquan audit evidence, and tell the leading group",
                       "请运行 sanquan audit evidence，并报告领导小组"}}});
            }
        }
    }
}

}  // namespace

Bilingual Quorum::text() const {
    const auto [english, chinese] =
        voting < connected
            ? bilingual("{0} of {1} connected, {2} voting, {3} needed",
                        "共 {1} 个，已连接 {0} 个，参与投票 {2} 个，需要 {3} 个", connected,
                        validators, voting, needed)
            : bilingual("{0} of {1} connected, {2} needed", "共 {1} 个，已连接 {0} 个，需要 {2} 个",
                        connected, validators, needed);
    if (margin() < 0) {
        return bilingual("no quorum: {0}", "不足法定数：{1}", english, chinese);
    }
    // Peers notice a missing vote only when blocks become final, so a node whose token is away still counts for them.
    if (unanswering > 0) {
        return bilingual(
            "{0}, but no answer from {2}: the ledger may have no failure to spare, or have stopped",
            "{1}，但其中 {2} 个无应答：账本可能已无容错余量，或已停止", english, chinese,
            unanswering);
    }
    if (margin() == 0) {
        return bilingual("{0}: one more failure stops the ledger", "{1}：再有一个故障，账本即停止",
                         english, chinese);
    }
    return bilingual("{0}: the ledger survives {2} {3}", "{1}：还可容忍 {2} 个故障", english,
                     chinese, margin(), margin() == 1 ? "failure" : "failures");
}

Survey make_survey(const std::vector<NodeState>& states) {
    Survey survey;
    if (states.empty()) {
        return survey;
    }
    const NodeState& newest = *std::ranges::max_element(states, {}, &NodeState::height);
    const NodeState& witness = *std::ranges::max_element(states, {}, [](const NodeState& state) {
        return std::tuple(!state.seen.empty(), state.epoch, state.readiness == "ready",
                          quorum_of(state.seen, 0).connected, state.height);
    });
    const auto listed = merge_register(witness, states);
    if (!listed.empty()) {
        survey.quorum = quorum_of(listed, witness.votes_needed);
    }
    survey.warnings = history_warnings(states);
    add_accusations(states, survey.symptoms);
    for (const NodeState& state : states) {
        add_own_report(state, states, survey.symptoms);
        add_history_symptom(state, states, survey.symptoms);
        if (state.answered && !listed.empty() && find_seen(listed, state.name) == nullptr) {
            survey.symptoms.push_back(
                {{"not listed", "未登记"},
                 {state.readiness != "ready",
                  state.address.name,
                  {"is not listed on the ledger: it was removed, or has not been admitted yet",
                   "未在账本登记：已被移除，或尚未获准加入"},
                  {"sanquan node list", "sanquan node list"}}});
        } else if (const auto gap = find_gap_symptom(state, states); gap && state.is_well()) {
            survey.symptoms.push_back(*gap);
        } else if (state.is_well()) {
            add_progress(state, newest, survey.symptoms);
        }
    }
    for (const SeenNode& node : listed) {
        const auto asked = std::ranges::find(states, node.name, &NodeState::name);
        add_sighting(node, asked == states.end() ? nullptr : &*asked, survey.symptoms);
        if (asked == states.end()) {
            survey.unasked.push_back(node);
        } else if (node.votes && !asked->answered) {
            ++survey.quorum->unanswering;
        }
    }
    return survey;
}

std::string quorum_line(const Context& context, const Survey& survey) {
    if (!survey.quorum) {
        return {};
    }
    const std::int64_t margin = survey.quorum->margin();
    const char colour = margin < 0 ? 'r' : margin == 0 ? 'y' : 'g';
    return context.say("Validators: {0}\n", "验证节点：{0}\n",
                       paint(context, colour, survey.quorum->text().in(context)));
}

}  // namespace sanquan::cli
