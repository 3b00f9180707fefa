// Why a node of this machine does not answer, and the command that helps.

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <optional>

#include "client/cli/health/block_holders.h"
#include "client/cli/health/device_silence.h"
#include "client/cli/health/doctor.h"
#include "client/cli/processes/last_run.h"
#include "client/cli/processes/node_process.h"
#include "client/lib/host_port.h"
#include "client/support/free_ports.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

// With less room than this, a node may not even have been able to log why it ended.
constexpr std::uintmax_t kFullDiskBytes = 1U << 20U;
// Of sanquan-node (node/commands/command.h).
constexpr int kDamagedExitCode = 5;

struct Cause {
    Bilingual what;
    Bilingual action;
};

struct SilentNode {
    const LocalNode& settings;
    fs::path configuration;
    NodeCommands commands;
    LastRun run;
    std::string asked_port;
    std::string silence;   // what asking it led to
    bool others_go_on;     // a quorum without it
    bool others_hold_all;  // they have every block from genesis on

    [[nodiscard]] bool failed_with(Code code) const {
        return run.failure && run.failure->code == code;
    }
    [[nodiscard]] std::string message() const {
        return run.failure ? visible(to_string(*run.failure))
                           : fmt::format("exit {}", run.exit_code);
    }
    [[nodiscard]] std::string data(const char* name) const {
        return shell_word((settings.data_dir / name).string());
    }
};

Bilingual only_command(const std::string& command) { return {command, command}; }

std::optional<Cause> still_running(const SilentNode& node) {
    if (!node.run.is_alive) {
        return std::nullopt;
    }
    if (!node.run.awaited_address.empty()) {
        return Cause{
            bilingual("waits for the address {0}, which this machine does not have",
                      "正在等待地址 {0}，本机尚无该地址", visible(node.run.awaited_address)),
            {"compare `ip address` with the `listen` lines in its node.toml",
             "请核对 `ip address` 的输出与其 node.toml 中的 `listen`"}};
    }
    const Bilingual watch_log = bilingual("wait, and watch its log: {0}", "请稍候并查看其日志：{0}",
                                          node.commands.read_log());
    if (node.run.checks_state) {
        return Cause{{"has met damage, and checks its whole state before it answers",
                      "发现数据损坏，检查完全部状态后才会应答"},
                     watch_log};
    }
    if (const auto device = device_behind(node.silence, node.run);
        device && !node.settings.tls.empty()) {
        const std::string check = node.commands.as_its_user(
            "sanquan key check " + shell_word(node.settings.tls.back().key.string()));
        return Cause{
            bilingual("is running but cannot use its TLS key: {0}",
                      "正在运行，但无法使用 TLS 密钥：{0}", text(*device)),
            bilingual(
                "check the device and its PIN file, and the node resumes; to test the key: {0}",
                "请检查设备及 PIN 文件，节点会自行恢复；测试密钥：{0}", check)};
    }
    if (node.run.has_started && !node.settings.serves_port(node.asked_port)) {
        return Cause{
            bilingual("is running, but does not listen on port {0}, which client.toml names",
                      "正在运行，但未监听 client.toml 所写的端口 {0}", node.asked_port),
            {"compare client.toml with [client] in its node.toml, and check any proxy "
             "between them",
             "请核对 client.toml 与其 node.toml 的 [client]；若经代理转发，请检查代理"}};
    }
    return Cause{{"is running but does not answer: it is still opening its data, or it is stuck",
                  "正在运行但未响应：仍在打开数据，或已停滞"},
                 watch_log};
}

std::optional<Cause> taken_port(const SilentNode& node) {
    for (const auto& address : {node.settings.peer_listen, node.settings.client_listen}) {
        const auto place = client::parse_host_port(address);
        if (place && is_port_taken(place->host, place->port)) {
            return Cause{bilingual("does not answer, and {0} is in use by another program",
                                   "未响应，且 {0} 已被其他程序占用", address),
                         bilingual("find it with ss -ltnp 'sport = :{0}' and stop it, then: {1}",
                                   "请用 ss -ltnp 'sport = :{0}' 找到并停止该程序，再执行：{1}",
                                   address.substr(address.rfind(':') + 1), node.commands.start())};
        }
    }
    return std::nullopt;
}

std::optional<Cause> full_disk(const SilentNode& node) {
    std::error_code error;
    const auto space = fs::space(node.settings.data_dir, error);
    if (node.message().find(std::strerror(ENOSPC)) == std::string::npos &&
        (error || space.available >= kFullDiskBytes)) {
        return std::nullopt;
    }
    return Cause{{"has stopped because its disk was full", "因磁盘已满而停止"},
                 bilingual("make room (df -h {0}), but delete nothing in that folder; then: {1}",
                           "请腾出空间（df -h {0}），但勿删除该目录中的文件；再执行：{1}",
                           shell_word(node.settings.data_dir.string()), node.commands.start())};
}

std::optional<Cause> missing_directory(const SilentNode& node) {
    if (std::error_code ignored;
        !node.settings.validator || fs::exists(node.settings.data_dir, ignored)) {
        return std::nullopt;
    }
    return Cause{bilingual("is not running, and its data directory {0} is missing",
                           "未运行，且数据目录 {0} 缺失", node.settings.data_dir.string()),
                 bilingual("mount its disk or correct data_dir; if the data is lost: {0}",
                           "请挂载磁盘或更正 data_dir；若数据已丢失：{0}",
                           node.commands.as_its_user("sanquan-node init --after-loss --config " +
                                                     shell_word(node.configuration.string())))};
}

// The stores are moved and not deleted, because they may be the last record of a block.
std::string command_to_set_aside(const SilentNode& node) {
    std::string command = fmt::format("mv -t \"$(mktemp -d {}.damaged-XXXX)\"",
                                      shell_word(node.settings.data_dir.string()));
    const std::size_t without_stores = command.size();
    for (const char* store : {"state", "blocks"}) {
        if (std::error_code ignored; fs::exists(node.settings.data_dir / store, ignored)) {
            command += ' ' + node.data(store);
        }
    }
    return command.size() == without_stores ? "" : command + " && ";
}

std::optional<Cause> damaged_data(const SilentNode& node) {
    static constexpr std::array kDamage = {Code::kCorrupt,         Code::kStateMismatch,
                                           Code::kBlockInvalid,    Code::kCertificateInvalid,
                                           Code::kSnapshotInvalid, Code::kVoteLogMissing};
    if (node.run.failure ? std::ranges::count(kDamage, node.run.failure->code) == 0
                         : node.run.exit_code != kDamagedExitCode) {
        return std::nullopt;
    }
    const Bilingual what = bilingual("has stopped because its data is damaged: {0}",
                                     "因数据损坏而停止：{0}", node.message());
    const std::string message = node.message();
    const auto names = [&](const char* file) {
        return message.find((node.settings.data_dir.filename() / file).string()) !=
               std::string::npos;
    };
    const bool is_vote_log = node.failed_with(Code::kVoteLogMissing) || names("votes");
    const std::string verify = node.commands.as_its_user(
        "sanquan-node verify-data " + shell_word(node.settings.data_dir.string()));
    if (!node.others_hold_all && !is_vote_log && !names("identity")) {
        const std::string repair =
            "sanquan-node repair --config " + shell_word(node.configuration.string());
        return Cause{what, then(repair_advice(/*is_held_elsewhere=*/false,
                                              node.commands.as_its_user(repair)),
                                bilingual("To check it and change nothing: {0}",
                                          "如只检查、不作改动：{0}", verify))};
    }
    // SECURITY: a validator that drops data needs a quorum of the others before it may vote again.
    if (!node.others_go_on || !node.run.failure || names("identity")) {
        return Cause{
            what, bilingual("keep its folder, and see docs/operate/recover.md; to check it: {0}",
                            "请保留其目录并参阅 docs/operate/recover.md；检查数据：{0}", verify)};
    }
    std::string command;
    // ORDER: the mark comes first, so that no start finds the stores gone without it.
    if (node.settings.validator) {
        command = node.commands.as_its_user("mkdir -p " + node.data("votes")) + " && " +
                  node.commands.as_its_user("touch " + node.data("votes/ABSTAIN")) + " && ";
    }
    command += (is_vote_log ? "" : command_to_set_aside(node)) + node.commands.start();
    return Cause{what, bilingual("check the disk, then let it recover from the other nodes: {0}",
                                 "请先检查磁盘，再从其他节点恢复：{0}", command)};
}

std::optional<Cause> locked_key(const SilentNode& node) {
    const Bilingual what =
        bilingual("cannot unlock its key: {0}", "无法解锁密钥：{0}", node.message());
    if (node.failed_with(Code::kBadPassphrase)) {
        return Cause{what,
                     bilingual("put the right passphrase from the safe into {0}, then: {1}",
                               "请将妥善保管的正确口令写入 {0}，再执行：{1}",
                               node.settings.passphrase_file.string(), node.commands.start())};
    }
    if (node.failed_with(Code::kDeviceLocked)) {
        return Cause{
            what,
            bilingual(
                "correct the PIN file first, because a device allows few wrong PINs; then: {0}",
                "设备只允许少数几次错误，请先更正 PIN 文件，再执行：{0}", node.commands.start())};
    }
    return std::nullopt;
}

std::optional<Cause> other_failure(const SilentNode& node) {
    if (node.failed_with(Code::kBadConfig)) {
        return Cause{bilingual("refuses its configuration: {0}", "配置有误：{0}", node.message()),
                     bilingual("correct that (docs/reference/configuration.md), then: {0}",
                               "请更正（见 docs/reference/configuration.md），再执行：{0}",
                               node.commands.start())};
    }
    const Bilingual what = bilingual("has stopped with {0}", "已停止：{0}", node.message());
    if (node.run.failure) {
        const CodeInfo& code = info(node.run.failure->code);
        return Cause{what, bilingual("{0} Once that is mended: {2}", "{1}排除故障后执行：{2}",
                                     code.english, code.chinese, node.commands.start())};
    }
    if (node.run.exit_code != 0) {
        return Cause{what, bilingual("see the exit codes in sanquan-node --help, and its log: {0}",
                                     "退出码见 sanquan-node --help；查看日志：{0}",
                                     node.commands.read_log())};
    }
    return std::nullopt;
}

Cause sudden_end(const SilentNode& node) {
    const std::string start = node.commands.start();
    if (!node.run.crash.empty()) {
        return {bilingual("has crashed: {0}", "已崩溃：{0}", visible(node.run.crash)),
                bilingual("keep its log and report the bug, then: {0}",
                          "请保留日志并报告此缺陷，再执行：{0}", start)};
    }
    if (node.run.ran_out_of_memory) {
        return {{"was killed because memory ran out", "因内存不足被终止"},
                bilingual("free or add memory (free -h), then: {0}",
                          "请释放或增加内存（free -h），再执行：{0}", start)};
    }
    if (node.run.was_killed) {
        return {{"is not running: it was killed, or the machine went down",
                 "未运行：进程被强制终止，或机器曾停机"},
                bilingual("if `dmesg | grep -i oom` names it, add memory; then: {0}",
                          "若 `dmesg | grep -i oom` 列出该进程，请增加内存；再执行：{0}", start)};
    }
    return {{"is not running", "未运行"}, only_command(start)};
}

}  // namespace

Finding explain_silence(const fs::path& directory, const std::string& name, const LocalNode& node,
                        const NodeState& silent, const std::vector<NodeState>& states) {
    if (!node.client_pin.empty() &&
        silent.failure.find("presented the key " + node.client_pin) != std::string::npos) {
        return {true, node.name,
                bilingual("is running with a TLS key that client.toml does not pin: {0}",
                          "正在运行，但 client.toml 尚未记录其 TLS 密钥：{0}", node.client_pin),
                only_command("sanquan network refresh --dir " + shell_word(directory.string()))};
    }
    const SilentNode down{node,
                          directory / "nodes" / name / "node.toml",
                          NodeCommands(directory, name),
                          last_run_of(directory, name, node),
                          silent.address.port,
                          silent.failure,
                          std::ranges::count(states, "ready", &NodeState::readiness) != 0,
                          is_history_held(states, 1)};
    for (const auto explain : {still_running, taken_port, missing_directory, full_disk,
                               damaged_data, locked_key, other_failure}) {
        if (auto cause = explain(down)) {
            return {true, node.name, std::move(cause->what), std::move(cause->action)};
        }
    }
    Cause cause = sudden_end(down);
    return {true, node.name, std::move(cause.what), std::move(cause.action)};
}

}  // namespace sanquan::cli
