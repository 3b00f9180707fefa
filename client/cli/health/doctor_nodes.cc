#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <set>

#include "client/cli/health/doctor.h"
#include "client/cli/health/survey.h"
#include "client/cli/processes/node_process.h"
#include "client/cli/queries/root_comparison.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/program.h"
#include "client/lib/transaction_builder.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

// An idle network makes a block every heartbeat, ten seconds unless genesis says otherwise.
constexpr std::uint64_t kQuietMs = 60'000;
constexpr std::uint64_t kLedgerAheadMs = 1'000;

using States = std::vector<const NodeState*>;

Finding device_finding(const NodeState& state) {
    Bilingual action{"read its log", "请查看其日志"};
    for (const Code code : {Code::kDeviceAbsent, Code::kDeviceLocked, Code::kDeviceSlow,
                            Code::kDeviceFailed, Code::kDeviceKeyMissing}) {
        if (text(code) == state.device_fault) {
            action = bilingual("{0} Its log says more, under vote_device_failed.",
                               "{1}详见其日志中的 vote_device_failed。", info(code).english,
                               info(code).chinese);
        }
    }
    return {true, state.address.name,
            bilingual("abstains, because the device of its vote key does not sign: {0}",
                      "投票密钥所在的设备无法签名，节点弃权：{0}", visible(state.device_fault)),
            action};
}

void check_answers(const fs::path& directory, const std::vector<NodeState>& states,
                   Findings& findings) {
    const auto here = nodes_of(directory);
    for (const auto& state : states) {
        const std::string& name = state.address.name;
        // check_folder() says more of a silent node of this machine.
        if (!state.answered && std::find(here.begin(), here.end(), name) == here.end()) {
            findings.push_back({true,
                                name,
                                bilingual("does not answer: {0}", "未响应：{0}", state.failure),
                                {"contact its operator; its address and pin are in client.toml",
                                 "请联系其运营方；地址与公钥指纹见 client.toml"}});
        }
        if (state.diverged) {
            findings.push_back(
                {true,
                 name,
                 bilingual("got a different result when it re-executed the chain: {0}",
                           "重新执行的结果不同：{0}", visible(state.divergence)),
                 {"keep its data directory and contact the other operators: a node "
                  "is computing wrong results",
                  "请保留其数据目录并联系其他运营方：有节点计算有误"}});
        }
        if (!state.halted.empty()) {
            findings.push_back(
                {true,
                 name,
                 bilingual("has stopped signing: {0}", "已停止签名：{0}", visible(state.halted)),
                 {"keep its log; more validators are faulty than the ledger tolerates",
                  "请保留其日志；故障验证节点已超出容许数量"}});
        }
        if (!state.device_fault.empty()) {
            findings.push_back(device_finding(state));
        } else if (!state.abstaining.empty()) {
            findings.push_back(
                {false,
                 name,
                 bilingual("is temporarily not voting: {0}", "暂不投票：{0}",
                           visible(state.abstaining)),
                 {"no action needed; it will resume automatically", "无需处理，将自行恢复"}});
        }
    }
}

void check_builds(const States& up, Findings& findings) {
    std::map<std::string, std::string> nodes_of_build = {{std::string(build_id()), "sanquan"}};
    for (const auto* state : up) {
        auto& names = nodes_of_build[visible(state->build)];
        names += (names.empty() ? "" : ", ") + state->address.name;
    }
    if (nodes_of_build.size() == 1) {
        return;
    }
    std::string text;
    for (const auto& [build, names] : nodes_of_build) {
        text += fmt::format("{}{}: {}", text.empty() ? "" : "; ", build, names);
    }
    findings.push_back({false,
                        "build",
                        bilingual("different releases are running: {0}", "版本不一致：{0}", text),
                        {"finish the upgrade", "请完成升级"}});
}

// For nodes of the first release, which do not count validators.
void check_connections(const States& up, Findings& findings) {
    for (const auto* state : up) {
        const std::string& name = state->address.name;
        if (state->readiness.empty() && state->peers == 0 && up.size() > 1) {
            findings.push_back({true,
                                name,
                                {"is not connected to any other node", "未与任何其他节点连接"},
                                {"open its peer port to the others, and check [[peers]] in its "
                                 "node.toml",
                                 "请向其他节点开放其节点间端口，并检查其 node.toml 的 [[peers]]"}});
        }
    }
}

void check_roots(const std::vector<NodeState>& states, Findings& findings) {
    for (const Disagreement& disagreement : find_disagreements(states)) {
        for (const std::string& name : disagreement.dissenters()) {
            findings.push_back(
                {true,
                 name,
                 bilingual("disagrees with other nodes about the state at height {0}",
                           "在高度 {0} 的状态与其他节点不一致", disagreement.height),
                 {"stop it and run sanquan-node verify-data on it",
                  "请停止该节点并运行 sanquan-node verify-data"}});
        }
    }
}

void check_time(const States& up, Findings& findings) {
    std::uint64_t newest = 0;
    for (const auto* state : up) {
        newest = std::max(newest, state->time_ms);
    }
    const std::uint64_t now = client::now_ms().value;
    const bool is_explained = std::ranges::any_of(up, [](const NodeState* state) {
        return state->readiness == "no_quorum" || state->readiness == "stalled";
    });
    if (newest > now + kLedgerAheadMs) {
        findings.push_back(
            {true,
             "clock",
             bilingual("block time is {0} s ahead of this machine's clock",
                       "区块时间比本机时钟快 {0} 秒", (newest - now) / 1'000),
             {"run timedatectl set-ntp true; if all clocks are right, wait until they reach block "
              "time",
              "请执行 timedatectl set-ntp true；若各时钟均准确，请等待其追上区块时间"}});
    } else if (now > newest + kQuietMs && !is_explained) {
        findings.push_back(
            {true,
             "ledger",
             bilingual("no block for {0} s", "{0} 秒内没有新区块", (now - newest) / 1'000),
             {"start the validators that are down: more than two thirds must be up; if all are, "
              "this machine's clock is ahead",
              "请启动未运行的验证节点（须有超过三分之二在线）；若均在线，则本机时钟偏快"}});
    }
}

void check_survey(const Survey& survey, Findings& findings) {
    const auto& quorum = survey.quorum;
    if (quorum && quorum->margin() <= 0 && quorum->voting < quorum->validators) {
        findings.push_back(
            {quorum->margin() < 0,
             "validators",
             quorum->text(),
             {"bring back the validators that are down or do not vote, and stop no other",
              "请恢复未运行或未投票的验证节点，期间不要停止其他节点"}});
    }
    for (const Symptom& symptom : survey.symptoms) {
        if (!survey.repeats_quorum(symptom.finding)) {
            findings.push_back(symptom.finding);
        }
    }
    findings.insert(findings.end(), survey.warnings.begin(), survey.warnings.end());
}

}  // namespace

Findings check_nodes(Context& context, const std::vector<NodeState>& states) {
    Findings findings;
    check_answers(context.profile_dir, states, findings);
    States up;
    for (const auto& state : states) {
        if (state.answered) {
            up.push_back(&state);
        }
    }
    if (up.empty()) {
        return findings;
    }
    check_survey(make_survey(states), findings);
    check_builds(up, findings);
    check_connections(up, findings);
    check_roots(states, findings);
    check_time(up, findings);
    check_clocks(states, findings);
    return findings;
}

}  // namespace sanquan::cli
