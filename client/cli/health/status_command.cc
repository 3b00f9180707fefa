// `sanquan status`, `sanquan audit status`, `sanquan events`.
#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <iostream>
#include <mutex>
#include <set>

#include "client/cli/health/alarm_watch.h"
#include "client/cli/health/commands.h"
#include "client/cli/health/device_silence.h"
#include "client/cli/health/history_report.h"
#include "client/cli/health/survey.h"
#include "client/cli/queries/node_status.h"
#include "client/cli/queries/root_comparison.h"
#include "client/cli/shell/command.h"
#include "client/lib/host_port.h"
#include "client/lib/ledger_client.h"
#include "client/lib/ledger_position.h"
#include "client/support/answer.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"
#include "ledger/base/number.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

json::object state_json(const NodeState& state, bool disagrees) {
    return {{"name", state.address.name},
            {"address", client::host_port(state.address.host, state.address.port)},
            {"answers", state.answered},
            {"failure", state.failure},
            {"role", state.role},
            {"build", state.build},
            {"height", std::to_string(state.height)},
            {"view", std::to_string(state.view)},
            {"time_ms", std::to_string(state.time_ms)},
            {"state_root", state.state_root},
            {"peers_connected", state.peers},
            {"pool_transactions", state.pool},
            {"rules", state.rules},
            {"rules_known", state.rules_known},
            {"next_rules", state.next_rules},
            {"next_rules_height", std::to_string(state.next_rules_height)},
            {"readiness", state.readiness},
            {"history", history_json(state)},
            {"data_check", data_check_json(state)},
            {"disagrees", disagrees},
            {"diverged", state.diverged},
            {"divergence", state.divergence},
            {"halted", state.halted},
            {"device_fault", state.device_fault},
            {"abstaining", state.abstaining}};
}

// The rules version at the highest node, a pending upgrade, and the nodes whose programs are behind.
std::string rules_text(const Context& context, const std::vector<NodeState>& states) {
    const auto top = std::ranges::max_element(
        states, {}, [](const NodeState& state) { return std::pair(state.height, state.answered); });
    if (top == states.end() || !top->answered) {
        return {};
    }
    std::string text = top->next_rules == 0
                           ? context.say("Rules version: {0}\n", "规则版本：{0}\n", top->rules)
                           : context.say("Rules version: {0}; version {1} begins at height {2}\n",
                                         "规则版本：{0}；版本 {1} 的生效高度为 {2}\n", top->rules,
                                         top->next_rules, top->next_rules_height);
    const auto newest = std::ranges::max_element(states, {}, &NodeState::rules_known)->rules_known;
    const auto wanted = std::max(newest, top->next_rules);
    for (const NodeState& state : states) {
        if (state.answered && state.rules_known < wanted) {
            text +=
                context.say("{0} needs a newer program for rules version {1}\n",
                            "{0} 需安装新版程序才能支持规则版本 {1}\n", state.address.name, wanted);
        }
    }
    return text;
}

json::object disagreement_json(const Disagreement& disagreement) {
    json::object roots;
    for (const auto& [root, nodes] : disagreement.nodes_by_root) {
        roots[root] = json::array(nodes.begin(), nodes.end());
    }
    return {{"height", std::to_string(disagreement.height)}, {"nodes_by_root", std::move(roots)}};
}

// The word of the node's gravest symptom, or `otherwise`.
std::string symptom_word(const Context& context, const Survey& survey, const std::string& name,
                         const std::string& otherwise) {
    for (const auto& [word, finding] : survey.symptoms) {
        if (finding.subject == name && finding.serious) {
            return paint(context, 'r', word.in(context));
        }
    }
    return otherwise;
}

std::string status_table(const Context& context, const std::vector<NodeState>& states,
                         const Survey& survey, const std::set<std::string>& dissenters) {
    std::vector<std::vector<std::string>> rows = {
        {context.say("node", "节点"), context.say("role", "角色"), context.say("state", "状态"),
         context.say("height", "高度"), context.say("peers", "已连节点"),
         context.say("pool", "待处理"), context.say("state root", "状态根")}};
    // An audit node sees no votes, so it is the last to notice that the ledger stands.
    const std::string at_best = survey.quorum && survey.quorum->margin() < 0
                                    ? paint(context, 'r', context.say("no quorum", "不足法定数"))
                                    : context.say("well", "正常");
    for (const NodeState& state : states) {
        const std::string& name = state.address.name;
        std::string word = state_word(context, state, at_best.c_str());
        if (state.is_well() && dissenters.contains(name)) {
            word = paint(context, 'r', context.say("disagrees", "不一致"));
        } else if (state.is_well() && state.abstaining.empty()) {
            word = symptom_word(context, survey, name, word);
        }
        const auto own = std::ranges::find(state.seen, state.name, &SeenNode::name);
        const bool follows =
            state.role == "validator" && own != state.seen.end() && !own->validator;
        rows.push_back({name, follows ? "follower" : state.role, word,
                        state.answered ? std::to_string(state.height) : "-",
                        std::to_string(state.peers), std::to_string(state.pool),
                        state.state_root.substr(0, 16)});
    }
    for (const SeenNode& node : survey.unasked) {
        const char* word = node.connected ? context.say("connected", "已连接")
                                          : context.say("not connected", "未连接");
        rows.push_back({node.name, node.validator ? "validator" : "follower",
                        symptom_word(context, survey, node.name, word), "-", "-", "-", ""});
    }
    return table(context, rows);
}

std::string survey_text(const Context& context, const Survey& survey) {
    std::string text = quorum_line(context, survey);
    for (const auto& [word, finding] : survey.symptoms) {
        if (!survey.repeats_quorum(finding)) {
            text +=
                context.say("{0}: {1}\n", "{0}：{1}\n", finding.subject, finding.what.in(context));
        }
    }
    for (const Finding& warning : survey.warnings) {
        text += paint(context, 'y', context.say("Warning: ", "警告：")) +
                context.say("{0}: {1}\n    {2}\n", "{0}：{1}\n    {2}\n", warning.subject,
                            warning.what.in(context), warning.action.in(context));
    }
    if (!survey.unasked.empty()) {
        text += context.say(
            "The ledger lists nodes that this profile lacks: run sanquan network refresh\n",
            "账本上有本配置未列出的节点：请运行 sanquan network refresh\n");
    }
    return text;
}

json::array warnings_json(const Findings& warnings) {
    json::array list;
    for (const Finding& one : warnings) {
        list.push_back({{"subject", one.subject},
                        {"en", one.what.english},
                        {"zh", one.what.chinese},
                        {"action_en", one.action.english},
                        {"action_zh", one.action.chinese}});
    }
    return list;
}

json::value quorum_json(const std::optional<Quorum>& quorum) {
    if (!quorum) {
        return nullptr;
    }
    return {{"validators", quorum->validators},
            {"connected", quorum->connected},
            {"voting", quorum->voting},
            {"needed", quorum->needed},
            {"margin", quorum->margin()}};
}

// Shows all nodes, or the audit nodes alone, but always compares all. The exit code says whether all are well.
Status status(Context& context, bool audit_only) {
    SANQUAN_TRY_ASSIGN(const auto nodes, context.all_nodes());
    auto states = ask_settled_nodes(nodes);
    name_failing_devices(context, context.profile_dir, states);
    Survey survey = make_survey(states);
    json::array disagreements;
    std::set<std::string> dissenters;
    std::string comparison;
    for (const Disagreement& found : find_disagreements(states)) {
        const auto names = found.dissenters();
        dissenters.insert(names.begin(), names.end());
        disagreements.push_back(disagreement_json(found));
        comparison += disagreement_text(context, found);
    }
    if (audit_only) {
        if (std::ranges::count(states, true, &NodeState::answered) == 1) {
            comparison = context.say("Only one node answered, so no roots were compared.\n",
                                     "仅一个节点作答，未比对状态根。\n");
        }
        std::erase_if(states, [](const NodeState& state) { return !state.address.audit; });
        survey.unasked.clear();
        std::erase_if(survey.symptoms, [&](const Symptom& symptom) {
            return std::ranges::none_of(states, [&](const NodeState& state) {
                return state.address.name == symptom.finding.subject;
            });
        });
    }
    json::array list;
    for (const auto& state : states) {
        list.push_back(state_json(state, dissenters.contains(state.address.name)));
    }
    json::array problems;
    for (const auto& [word, finding] : survey.symptoms) {
        if (finding.serious) {
            problems.push_back({{"subject", finding.subject},
                                {"state", word.english},
                                {"en", finding.what.english},
                                {"zh", finding.what.chinese}});
        }
    }
    // Scripts read a failure of `audit status` as a finding of the audit, which a missing quorum is not.
    const bool goes_on = problems.empty() && (!survey.quorum || survey.quorum->margin() >= 0);
    const bool well = !states.empty() && disagreements.empty() &&
                      std::ranges::all_of(states, &NodeState::is_well) && (audit_only || goes_on);
    show(context,
         {{"nodes", std::move(list)},
          {"all_well", well},
          {"quorum", quorum_json(survey.quorum)},
          {"problems", std::move(problems)},
          {"warnings", warnings_json(survey.warnings)},
          {"disagreements", std::move(disagreements)}},
         states.empty()
             ? context.say("the profile names no audit node: nothing was checked",
                           "配置中没有审计节点：未作任何检查")
             : status_table(context, states, survey, dissenters) + rules_text(context, states) +
                   history_text(context, states) + last_pass_line(context, states) +
                   survey_text(context, survey) + reasons(context, states) + comparison +
                   (well && goes_on
                        ? ""
                        : context.say("next: sanquan doctor\n", "下一步：sanquan doctor\n")));
    if (!well) {
        context.exit = ExitCode::kFailed;
    }
    return {};
}

struct EventFlags {
    std::string after;
    std::uint64_t count = 0;
    std::optional<std::uint64_t> until;
};

std::string event_text(const Context& context, const client::LedgerEvent& event) {
    if (event.type == "alarm") {
        return paint(context, 'r', context.say("ALARM ", "告警 ")) +
               visible(json::serialize(event.data));
    }
    std::string text = paint(context, 'b', context.say("block {0}", "区块 {0}", event.id));
    for (const auto& transaction : member_objects(event.data, "transactions")) {
        text += "\n  " + visible(member_text(transaction, "id"));
        for (const auto& result : member_objects(transaction, "results")) {
            const std::string code = visible(member_text(result, "code"));
            text += "  " + visible(member_text(result, "rule")) + " " +
                    paint(context, code == "OK" ? 'g' : 'r', code);
        }
    }
    return text;
}

// A position from another network would otherwise mean silence for ever.
void warn_if_ahead(const Context& context, client::LedgerClient& ledger, std::uint64_t after) {
    const auto node = ledger.get("/v1/status");
    if (node && member_number(*node, "height") < after) {
        std::cerr << context.say(
            "warning: {0} is only at height {1}; waiting for blocks after {2}. If the network was "
            "recreated, use --after 0.\n",
            "警告：{0} 当前高度仅为 {1}；正在等待其高度超过 {2}。"
            "若网络已重建，请使用 --after 0。\n",
            visible(member_text(*node, "name")), member_number(*node, "height"), after);
    }
}

// The blocks of one node, and the alarms of all.
Status events(Context& context, const EventFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto nodes, context.nodes());
    if (const auto own = own_audit_node(context)) {
        nodes.insert(nodes.begin(), *own);
    }
    SANQUAN_TRY_ASSIGN(auto others, context.all_nodes());
    std::erase_if(others, [&](const client::NodeAddress& other) {
        return std::any_of(nodes.begin(), nodes.end(),
                           [&](const auto& node) { return node.name == other.name; });
    });
    std::mutex printing;
    const auto print = [&](const client::LedgerEvent& event) {
        const std::lock_guard lock(printing);
        show(context, {{"type", event.type}, {"cursor", event.id}, {"data", event.data}},
             event_text(context, event));
    };
    client::LedgerClient ledger(profile->chain, nodes);
    if (context.node.empty()) {
        ledger.read_history_from(others);
    }
    const AlarmWatch watch(std::move(others),
                           [&](const std::string& node, const std::string& alarm) {
                               print({"alarm", "", {{"alarm", alarm}, {"node", node}}});
                           });
    const auto after = client::parse_position(flags.after);
    if (after && after->height > 0) {
        warn_if_ahead(context, ledger, after->height);
    }
    Wait wait("waiting for the next block; Ctrl-C stops", "正在等待下一区块；按 Ctrl-C 结束");
    std::uint64_t seen = 0;
    const auto take = [&](const client::LedgerEvent& event) {
        wait.restart();
        print(event);
        ++seen;
        const bool enough = flags.count != 0 && seen >= flags.count;
        const auto height = parse_whole<std::uint64_t>(event.id).value_or(0);
        const bool reached = flags.until && !event.id.empty() && height >= *flags.until;
        return !enough && !reached;
    };
    Status ended =
        after ? client::follow_from(ledger, *after, take) : ledger.follow(std::nullopt, take);
    if (!ended && ended.error().code == Code::kHistoryChanged) {
        ended.error().context = context.say(
            "undo what you took from the lost blocks, and run `sanquan events --after HEIGHT` with "
            "the last block of the backup",
            "请撤销依据丢失区块所做的处理，再以备份的最后一个区块运行 `sanquan events --after "
            "高度`");
    }
    return ended;
}

}  // namespace

void add_status_commands(Subcommand& app, Context& context) {
    auto* plain = app.add_command("status", "Show the status of every node in the profile",
                                  "配置中各节点的状态", "sanquan status --json | jq .all_well");
    on_call(plain, context, [&context] { return status(context, /*audit_only=*/false); });

    auto* audit = app.add_group("audit", "Show the audit nodes' findings", "审计节点的结果",
                                "sanquan audit status");
    auto* audit_status =
        audit->add_command("status",
                           "Height, root and divergence of the audit nodes; exit code 1 when one "
                           "differs or does not answer",
                           "审计节点的高度、状态根与分歧；有分歧或未响应时退出码为 1",
                           "sanquan audit status || echo 'an audit node disagrees, or is down'");
    on_call(audit_status, context, [&context] { return status(context, /*audit_only=*/true); });
    add_evidence_command(*audit, context);

    // The parser of flags would take -1 for the largest number there is.
    const auto height = [](const std::string& text) {
        return parse_whole<std::uint64_t>(text) ? std::string()
                                                : fmt::format("'{}' is not a height", text);
    };
    const auto flags = std::make_shared<EventFlags>();
    auto* follower = app.add_command("events", "Follow the ledger block by block", "逐块跟踪账本",
                                     "sanquan events --after 0 --json | jq .data.transactions");
    follower
        ->add_option("--after", flags->after,
                     context.say("Resume after this height, or after an event's data.position "
                                 "(default: from now)",
                                 "从该高度或事件的 data.position 之后继续（默认从现在起）"))
        ->check(
            [height](const std::string& text) {
                return client::parse_position(text) ? std::string() : height(text);
            },
            "HEIGHT");
    follower->add_options(
        {{"--count", &flags->count, "Stop after this many events", "收到指定数量的事件后停止"}});
    follower
        ->add_option("--until", flags->until, context.say("Stop at this height", "到该高度停止"))
        ->check(height, "HEIGHT");
    on_call(follower, context, [&context, flags] { return events(context, *flags); });
}

}  // namespace sanquan::cli
