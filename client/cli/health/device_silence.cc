#include "client/cli/health/device_silence.h"

#include "client/cli/processes/node_process.h"

namespace sanquan::cli {
namespace {

// Empty for a node of another machine.
LastRun local_run_of(const fs::path& directory, const std::string& name) {
    for (const std::string& folder : nodes_of(directory)) {
        const auto node = read_node_toml(directory / "nodes" / folder / "node.toml");
        if (node && node->name == name) {
            return last_run_of(directory, folder, *node);
        }
    }
    return {};
}

}  // namespace

std::optional<Code> device_behind(const std::string& silence, const LastRun& run) {
    // The log does not say when a device is back, so it counts only while handshakes fail.
    if (silence.find("alert internal error") != std::string::npos) {
        return run.tls_fault.value_or(Code::kDeviceFailed);
    }
    if (!run.is_alive && run.failure && text(run.failure->code).starts_with("DEVICE_")) {
        return run.failure->code;
    }
    return std::nullopt;
}

void name_failing_devices(const Context& context, const fs::path& directory,
                          std::vector<NodeState>& states) {
    for (NodeState& state : states) {
        if (state.answered) {
            continue;
        }
        const LastRun run = local_run_of(directory, state.address.name);
        const auto code = device_behind(state.failure, run);
        if (!code) {
            continue;
        }
        const CodeInfo& fault = info(*code);
        state.device_fault = fault.text;
        if (run.tls_fault) {
            state.failure = context.say("{0}: it runs, but cannot use its TLS key. {1}",
                                        "{0}：节点正在运行，但无法使用 TLS 密钥。{2}", fault.text,
                                        fault.english, fault.chinese);
        } else if (run.failure && run.failure->code == *code) {
            state.failure = context.say("{0}: it could not start. {1}", "{0}：节点未能启动。{2}",
                                        fault.text, fault.english, fault.chinese);
        } else {
            state.failure = context.say(
                "{0}: it breaks off the handshake, as a node does while its TLS key's device "
                "fails. "
                "Its log names the cause, under tls_device_failed.",
                "{0}：节点中断了握手，通常是 TLS 密钥所在的设备出现故障。原因见其日志中的 "
                "tls_device_failed。",
                fault.text);
        }
    }
}

}  // namespace sanquan::cli
