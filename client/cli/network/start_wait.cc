#include "client/cli/network/start_wait.h"

#include <fmt/core.h>

#include <map>
#include <utility>

#include "client/cli/health/device_silence.h"
#include "client/cli/health/doctor.h"
#include "client/support/patience.h"
#include "client/support/shell_word.h"
#include "client/support/wait_notice.h"

namespace sanquan::cli {
namespace {

constexpr auto kStartAnswerLimit = std::chrono::seconds(2);
constexpr auto kStartPause = std::chrono::milliseconds(50);
constexpr auto kStartPauseMax = std::chrono::milliseconds(500);

// A node may be up with the certificate of its node.toml, which the profile does not pin yet.
void ask_with_new_key(const LocalNode& node, NodeState& state) {
    if (node.client_pin.empty() || node.client_pin == state.address.tls_pin) {
        return;
    }
    client::NodeAddress address = state.address;
    address.tls_pin = node.client_pin;
    state = ask_nodes({address}, kStartAnswerLimit).front();
}

// `told` is the cause that was last said of this node.
Status tell_known_cause(const Context& context, const fs::path& directory, const LocalNode& node,
                        const NodeState& state, std::string& told) {
    const std::string& name = state.address.name;
    const LastRun run = last_run_of(directory, name, node);
    const auto device = device_behind(state.failure, run);
    const bool is_known = device || !run.awaited_address.empty() || run.checks_state ||
                          (run.has_started && !node.serves_port(state.address.port));
    if (!run.is_alive || !is_known) {
        return {};
    }
    const Finding cause = explain_silence(directory, name, node, state, {});
    if (device == Code::kDeviceLocked) {
        return fail(*device, context.say("{0} {1}; see `sanquan --profile {2} doctor`",
                                         "{0} {1}；见 `sanquan --profile {2} doctor`", name,
                                         cause.what.in(context), shell_word(directory.string())));
    }
    if (std::exchange(told, cause.what.english) != cause.what.english) {
        WaitNotices::announce(
            fmt::format("{} {}\n  {}", name, cause.what.english, cause.action.english),
            fmt::format("{} {}\n  {}", name, cause.what.chinese, cause.action.chinese));
    }
    return {};
}

}  // namespace

Result<std::vector<NodeState>> wait_until_all_answer(const Context& context,
                                                     const fs::path& directory,
                                                     const client::Profile& profile,
                                                     const LogSizes& started,
                                                     std::chrono::seconds deadline) {
    auto expected = profile.nodes;
    std::erase_if(expected, [&](const auto& node) { return !started.contains(node.name); });
    Progress progress(context, context.say("Waiting for the nodes", "等待节点"));
    std::map<std::string, std::string> told;
    for (const Poll poll(deadline, kStartPause, kStartPauseMax);;) {
        auto states = ask_nodes(expected, kStartAnswerLimit);
        std::string silent;
        std::size_t answering = 0;
        for (NodeState& state : states) {
            const std::string name = state.address.name;
            const auto node = read_node_toml(directory / "nodes" / name / "node.toml");
            if (node && !state.answered) {
                ask_with_new_key(*node, state);
            }
            if (state.answered) {
                ++answering;
                continue;
            }
            SANQUAN_TRY(check_not_exited(directory, name, started.at(name)));
            if (node) {
                SANQUAN_TRY(tell_known_cause(context, directory, *node, state, told[name]));
            }
            silent += fmt::format("{}{} ({})", silent.empty() ? "" : ", ", name,
                                  told[name].empty() ? state.failure : told[name]);
        }
        progress.update(fmt::format("{}/{}", answering, expected.size()));
        if (silent.empty()) {
            return states;
        }
        if (!poll.again()) {
            return fail(Code::kTimeout,
                        fmt::format("no answer from {}; see `sanquan --profile {} doctor`", silent,
                                    shell_word(directory.string())));
        }
    }
}

}  // namespace sanquan::cli
