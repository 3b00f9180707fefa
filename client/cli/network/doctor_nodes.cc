#include <algorithm>
#include <charconv>
#include <map>
#include <set>

#include "client/cli/network/doctor.h"
#include "client/cli/network/node_process.h"
#include "client/cli/queries/root_comparison.h"
#include "client/cli/shell/program.h"
#include "client/cli/shell/record_json.h"
#include "client/lib/transaction_builder.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::cli {
namespace {

// An idle network makes a block every heartbeat, ten seconds unless genesis says otherwise.
constexpr std::uint64_t kQuietMs = 60'000;
// Half of what validators accept of a proposal by default (consensus.clock_drift_ms).
constexpr std::int64_t kClockAheadMs = 250;
constexpr std::int64_t kClockBehindMs = -5'000;  // the way of the message is in it
constexpr auto kMetricsTimeout = std::chrono::milliseconds(5'000);

using States = std::vector<const NodeState*>;

std::string seconds(std::uint64_t ms) { return std::to_string(ms / 1'000); }

void check_answers(const fs::path& directory, const std::vector<NodeState>& states,
                   Findings& findings) {
    const auto here = nodes_of(directory);
    for (const auto& state : states) {
        const std::string& name = state.address.name;
        // check_folder() says more of a silent node of this machine.
        if (!state.answered && std::find(here.begin(), here.end(), name) == here.end()) {
            findings.push_back({true,
                                name,
                                {"does not answer: " + state.failure, "未响应：" + state.failure},
                                {"contact its operator; its address and pin are in client.toml",
                                 "请联系其运营方；地址与公钥指纹见 client.toml"}});
        }
        if (state.diverged) {
            findings.push_back({true,
                                name,
                                {"got a different result when it re-executed the chain: " +
                                     visible(state.divergence),
                                 "重新执行的结果不同：" + visible(state.divergence)},
                                {"keep its data directory and contact the other operators: a node "
                                 "is computing wrong results",
                                 "请保留其数据目录并联系其他运营方：有节点计算有误"}});
        }
        if (!state.halted.empty()) {
            findings.push_back(
                {true,
                 name,
                 {"has stopped signing: " + visible(state.halted),
                  "已停止签名：" + visible(state.halted)},
                 {"keep its log; more validators are faulty than the ledger tolerates",
                  "请保留其日志；故障验证节点已超出容许数量"}});
        }
        if (!state.abstaining.empty()) {
            findings.push_back(
                {false,
                 name,
                 {"is temporarily not voting: " + visible(state.abstaining),
                  "暂不投票：" + visible(state.abstaining)},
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
        text.append(text.empty() ? "" : "; ").append(build).append(": ").append(names);
    }
    findings.push_back({false,
                        "build",
                        {"different releases are running: " + text, "版本不一致：" + text},
                        {"finish the upgrade", "请完成升级"}});
}

// Behind or alone.
void check_agreement(const States& up, Findings& findings) {
    const auto* newest = *std::max_element(up.begin(), up.end(),
                                           [](auto* a, auto* b) { return a->height < b->height; });
    for (const auto* state : up) {
        const std::string& name = state->address.name;
        if (newest->time_ms > state->time_ms + kQuietMs) {
            const std::string lag = std::to_string(newest->height - state->height);
            findings.push_back({true,
                                name,
                                {"is " + lag + " blocks behind", "落后 " + lag + " 个区块"},
                                {"it will catch up if it has peers and disk space; check its log",
                                 "若连接与磁盘正常将自行追上：请查看其日志"}});
        }
        if (state->peers == 0 && up.size() > 1) {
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
        const std::string height = std::to_string(disagreement.height);
        for (const std::string& name : disagreement.dissenters()) {
            findings.push_back({true,
                                name,
                                {"disagrees with other nodes about the state at height " + height,
                                 "在高度 " + height + " 的状态与其他节点不一致"},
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
    if (newest > now + static_cast<std::uint64_t>(kClockAheadMs)) {
        const std::string late = seconds(newest - now);
        findings.push_back({true,
                            "clock",
                            {"this machine's clock is " + late + " s or more behind the ledger",
                             "本机时钟比账本慢 " + late + " 秒以上"},
                            {"timedatectl set-ntp true", "timedatectl set-ntp true"}});
    } else if (now > newest + kQuietMs) {
        const std::string quiet = seconds(now - newest);
        findings.push_back(
            {true,
             "ledger",
             {"no block for " + quiet + " s", quiet + " 秒内没有新区块"},
             {"start the validators that are down: two thirds must be up; if all are, this "
              "machine's clock is ahead",
              "请启动未运行的验证节点（须有三分之二在线）；若均在线，则本机时钟偏快"}});
    }
}

void check_storage(const NodeState& node, Findings& findings) {
    client::HttpRequest request;
    request.target = "/v1/status";
    const auto answer = client::HttpClient(node.address).request(request, kMetricsTimeout);
    const auto status = parse_strict_json(answer ? answer->body : std::string());
    const auto* faults = status && status->is_object()
                             ? status->get_object().if_contains("storage_faults")
                             : nullptr;
    if (faults == nullptr || !faults->is_object()) {
        return;
    }
    for (const auto& fault : faults->get_object()) {
        const std::string store = visible(std::string(fault.key()));
        const bool mends_itself = store.starts_with("index");
        findings.push_back({!mends_itself,
                            node.address.name,
                            {"has met damage or disk errors in its store " + store,
                             "存储 " + store + " 出现数据损坏或磁盘错误"},
                            {"look for storage_fault in its log, and see docs/operating/recover.md",
                             "请在其日志中查找 storage_fault，并参阅 docs/operating/recover.md"}});
    }
}

// What one node has measured of the others' clocks.
void check_clocks(const NodeState& witness, Findings& findings) {
    constexpr std::string_view kMetric = "sanquan_clock_skew_ms{leader=\"";
    client::HttpClient http(witness.address);
    client::HttpRequest request;
    request.target = "/metrics";
    const auto answer = http.request(request, kMetricsTimeout);
    const std::string text = answer ? answer->body : std::string();
    for (auto at = text.find(kMetric); at != std::string::npos; at = text.find(kMetric, at + 1)) {
        const auto name = at + kMetric.size();
        const auto end = text.find("\"} ", name);
        std::int64_t ahead = 0;
        if (end == std::string::npos) {
            return;
        }
        std::from_chars(text.data() + end + 3, text.data() + text.size(), ahead);
        if (ahead > kClockAheadMs || ahead < kClockBehindMs) {
            const std::string skew = std::to_string(ahead) + " ms";
            findings.push_back({true,
                                visible(text.substr(name, end - name)),
                                {"its clock differs by " + skew + " from " + witness.address.name +
                                     "'s; beyond the drift bound its blocks are refused",
                                 "其时钟与 " + witness.address.name + " 相差 " + skew +
                                     "；超出容许范围时其区块会被拒绝"},
                                {"run timedatectl set-ntp true on both machines",
                                 "在两台机器上执行 timedatectl set-ntp true"}});
        }
    }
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
    for (const auto* state : up) {
        check_storage(*state, findings);
    }
    check_builds(up, findings);
    check_agreement(up, findings);
    check_roots(states, findings);
    check_time(up, findings);
    check_clocks(*up.front(), findings);
    return findings;
}

}  // namespace sanquan::cli
