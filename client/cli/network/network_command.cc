// `sanquan network create | start | stop | status`.
#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>

#include "client/cli/console/console_command.h"
#include "client/cli/founding/network_files.h"
#include "client/cli/founding/protections.h"
#include "client/cli/founding/suite_choice.h"
#include "client/cli/health/device_silence.h"
#include "client/cli/network/commands.h"
#include "client/cli/network/start_wait.h"
#include "client/cli/processes/node_process.h"
#include "client/cli/processes/practice.h"
#include "client/cli/queries/node_status.h"
#include "client/cli/shell/command.h"
#include "client/lib/host_port.h"
#include "ledger/model/suite.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct CreateFlags {
    NetworkOptions options;
    fs::path plan;
    std::string kind = "production";
    std::string hash = "sha256";
    std::string layout = "four";
};

Status create(Context& context, CreateFlags& flags, bool host_given) {
    flags.options.demo = flags.kind == "demo";
    flags.options.sm3 = flags.hash == "sm3";
    if (flags.layout == "single") {
        flags.options.validators = 1;
    }
    if (flags.options.network_name.empty()) {
        flags.options.network_name = flags.options.demo ? "demo" : "sanquan";
    }
    SANQUAN_TRY(apply_plan(flags.plan, flags.options));
    if (auto& plan = flags.options.plan; plan && (host_given || flags.options.base_port != 0)) {
        for (auto& node : plan->nodes) {
            node.host.clear();
        }
    }
    SANQUAN_TRY_ASSIGN(const auto profile,
                       create_network(flags.options, [&flags](const std::string& node) {
                           return initialise_node(flags.options.directory, node);
                       }));
    json::array nodes;
    std::vector<std::vector<std::string>> rows = {
        {context.say("node", "节点"), context.say("client address", "客户端地址")}};
    for (const auto& node : profile.nodes) {
        const std::string address = client::host_port(node.host, node.port);
        nodes.push_back({{"name", node.name}, {"address", address}, {"tls_pin", node.tls_pin}});
        rows.push_back({node.name, address});
    }
    const std::string directory = flags.options.directory.string();
    show(context,
         {{"directory", directory},
          {"chain_id", profile.chain.id.hex()},
          {"profile", flags.options.demo ? "demo" : "production"},
          {"suite", name(profile.chain.suite)},
          {"nodes", std::move(nodes)}},
         context.say("Network created in {0}\nGenesis digest (chain id): {1}\n\n{2}\n{3}Next:\n",
                     "网络已创建于 {0}\n创世摘要（链编号）：{1}\n\n{2}\n{3}下一步：\n", directory,
                     profile.chain.id.hex(), table(context, rows),
                     missing_protections(context, flags.options.rules, flags.options.strict)) +
             fmt::format("  sanquan network start --dir {0}\n  export SANQUAN_PROFILE={0}\n",
                         directory));
    return {};
}

// The profile in the folder that --dir names.
Result<client::Profile> profile_in(const fs::path& directory) {
    std::error_code ignored;
    if (!fs::exists(directory / "client.toml", ignored)) {
        return fail(Code::kDirectoryMissing,
                    fmt::format("no client.toml in {}; give another --dir", directory.string()));
    }
    return client::load_profile(directory);
}

// `judge_all`: the exit code counts nodes of other machines too.
Status show_network(Context& context, const fs::path& directory, bool judge_all) {
    SANQUAN_TRY_ASSIGN(const auto profile, profile_in(directory));
    const auto here = nodes_of(directory);
    auto states = ask_nodes(profile.nodes, std::chrono::milliseconds(2'000));
    name_failing_devices(context, directory, states);
    json::array list;
    std::vector<std::vector<std::string>> rows = {
        {context.say("node", "节点"), context.say("role", "角色"), "pid",
         context.say("state", "状态"), context.say("height", "高度"),
         context.say("state root", "状态根"), context.say("address", "地址")}};
    bool all_well = true;
    for (const auto& state : states) {
        const auto pid = running_pid(directory, state.address.name);
        const bool well = state.is_well();
        const bool is_here = std::find(here.begin(), here.end(), state.address.name) != here.end();
        const std::string address = client::host_port(state.address.host, state.address.port);
        all_well = all_well && (well || (!judge_all && !is_here));
        list.push_back({{"name", state.address.name},
                        {"running", pid.has_value()},
                        {"pid", pid.value_or(0)},
                        {"answers", state.answered},
                        {"diverged", state.diverged},
                        {"divergence", state.divergence},
                        {"halted", state.halted},
                        {"abstaining", state.abstaining},
                        {"device_fault", state.device_fault},
                        {"role", state.role},
                        {"height", std::to_string(state.height)},
                        {"state_root", state.state_root},
                        {"address", address}});
        rows.push_back({state.address.name, state.role, pid ? std::to_string(*pid) : "-",
                        state_word(context, state, context.say("up", "正常")),
                        state.answered ? std::to_string(state.height) : "-",
                        state.state_root.substr(0, 16), address});
    }
    show(context, {{"nodes", std::move(list)}, {"all_well", all_well}},
         table(context, rows) + reasons(context, states) +
             (is_practice_folder(directory)
                  ? context.say("\nThis is a practice network:\n{0}", "\n这是练习网络：\n{0}",
                                practice_services_text(context, directory))
                  : ""));
    if (!all_well) {
        context.exit = ExitCode::kFailed;
    }
    return {};
}

// The folder's nodes, or those that --only names.
Result<std::vector<std::string>> chosen_nodes(const fs::path& directory,
                                              const std::vector<std::string>& only) {
    const auto here = nodes_of(directory);
    if (here.empty()) {
        return fail(Code::kDirectoryMissing,
                    fmt::format("no nodes/NAME/node.toml below {}; give another --dir",
                                directory.string()));
    }
    for (const auto& name : only) {
        if (std::find(here.begin(), here.end(), name) == here.end()) {
            return fail(Code::kBadRequest,
                        fmt::format("no node '{}' in {}", name, directory.string()));
        }
    }
    return only.empty() ? here : only;
}

Status start(Context& context, const fs::path& directory, std::chrono::seconds deadline,
             const std::vector<std::string>& only) {
    SANQUAN_TRY_ASSIGN(const auto profile, profile_in(directory));
    SANQUAN_TRY_ASSIGN(const auto names, chosen_nodes(directory, only));
    const LogSizes earlier = log_sizes(directory, names);
    for (const auto& name : names) {
        SANQUAN_TRY(start_node(directory, name));
    }
    const auto states = wait_until_all_answer(context, directory, profile, earlier, deadline);
    if (!states) {
        report(context, states.error());
        context.exit =
            ExitCode::kFailed;  // also for a refused PIN: scripts know one code for a failed start
        return {};
    }
    if (only.empty() && is_practice_folder(directory)) {
        SANQUAN_TRY_ASSIGN(const Practice practice, load_practice(context, directory));
        SANQUAN_TRY(start_practice_services(context, practice));
        return show_network(context, directory, /*judge_all=*/false);
    }
    if (only.empty()) {
        SANQUAN_TRY(show_network(context, directory, /*judge_all=*/false));
        show_console_address(context, directory, profile);
        return {};
    }
    std::string text;
    for (const auto& name : names) {
        text += context.say("{0} is running\n", "{0} 正在运行\n", name);
        const auto node = read_node_toml(directory / "nodes" / name / "node.toml");
        const auto known = std::ranges::find(profile.nodes, name, &client::NodeAddress::name);
        if (node && known != profile.nodes.end() && !known->tls_pin.empty() &&
            !node->client_pin.empty() && known->tls_pin != node->client_pin) {
            text += context.say(
                "  client.toml pins another TLS key: sanquan network refresh --dir {0}\n",
                "  client.toml 中的公钥指纹与其不符：sanquan network refresh --dir {0}\n",
                directory.string());
        }
    }
    text += reasons(context, *states);
    text += context.say("Next: sanquan network status --dir {0}",
                        "下一步：sanquan network status --dir {0}", directory.string());
    show(context, {{"running", json::array(names.begin(), names.end())}}, text);
    return {};
}

Status stop(Context& context, const fs::path& directory, std::chrono::seconds deadline,
            const std::vector<std::string>& only) {
    SANQUAN_TRY_ASSIGN(const auto names, chosen_nodes(directory, only));
    SANQUAN_TRY(only.empty() ? stop_practice_services(directory, deadline) : Status());
    SANQUAN_TRY_ASSIGN(const std::size_t stopped, stop_nodes(directory, names, deadline));
    std::string text = context.say("nodes stopped: {0}", "已停止节点：{0}", stopped);
    if (auto profile = profile_in(directory); profile && stopped < names.size()) {
        std::erase_if(profile->nodes,
                      [&](const auto& node) { return std::ranges::count(names, node.name) == 0; });
        for (const auto& state : ask_nodes(profile->nodes, std::chrono::milliseconds(1'000))) {
            if (state.answered) {
                text += context.say(
                    "\n{0} still runs, but was not started here; stop it where it was started, for "
                    "example with systemctl",
                    "\n{0} 仍在运行，但不是由本命令启动的；请在启动处停止，如使用 systemctl",
                    state.address.name);
            }
        }
    }
    show(context, {{"stopped", stopped}}, text);
    return {};
}

void add_address_options(Subcommand& command, NetworkOptions& options) {
    command.add_options({
        {"--host", &options.host,
         "Host name or address of the nodes (default 127.0.0.1: this machine only)",
         "访问节点所用的域名或地址（默认 127.0.0.1，仅限本机）"},
        {"--listen", &options.listen,
         "IP address that the nodes bind to (default: --host, or 0.0.0.0 if that is a name)",
         "节点绑定的 IP 地址（默认同 --host；--host 为域名时为 0.0.0.0）"},
        {"--base-port", &options.base_port, "First port (default: free ones)",
         "首个端口（默认取空闲端口）"},
    });
}

void add_create(Subcommand& network, Context& context) {
    auto* command = network.add_command(
        "create", "Generate the keys, genesis and node configurations for a new network",
        "为新网络生成密钥、创世文件和各节点配置");
    auto flags = std::make_shared<CreateFlags>();
    command->add_options({
        {"--dir", &flags->options.directory, "Output folder (must be empty)", "输出目录（须为空）",
         mandatory()},
        {"--validators", &flags->options.validators, "Number of validators: 1, or 4 to 128",
         "验证节点数：1，或 4 至 128"},
        {"--kind", &flags->kind, "demo: periods are seconds; production: working days",
         "demo：期限以秒计；production：以工作日计", one_of_words({"demo", "production"})},
        {"--rules", &flags->options.rules, "Rules version to start with", "初始规则版本",
         from_to(kFirstRules, kNewestRules)},
        {"--strict", &flags->options.strict, kStrictHelp, kStrictHelpZh},
        {"--policy", &flags->options.policy, kPolicyHelp, kPolicyHelpZh, one_of_words({"yunnan"})},
        {"--hash", &flags->hash, "Hash of blocks and state alone; see --suite",
         "仅用于区块和状态的哈希算法；另见 --suite", one_of_words({"sha256", "sm3"})},
    });
    add_suite_option(*command, context, flags->options.suite);
    command->add_options({
        {"--template", &flags->layout, "four: four organisations; single: one node",
         "four：四个机构；single：单节点", one_of_words({"four", "single"})},
        {"--name", &flags->options.network_name, "Network name: a-z, 0-9, hyphen",
         "网络名称：a-z、0-9、连字符"},
        {"--region", &flags->options.region,
         "Region of the organisations (GB/T 2260); an asset takes its registrant's region",
         "各机构所在地区（GB/T 2260）；资产登记于登记机构所在地区"},
    });
    add_address_options(*command, flags->options);
    command->add_options({{"--codes", &flags->options.codes,
                           "Folder of code lists (default: built in)", "代码表目录（默认内置）"}});
    add_plan_option(*command, context, flags->plan);
    add_device_options(*command, context, flags->options.keys);
    command->footer(
        example_footer(context,
                       "sanquan network create --validators 4 --dir net --kind demo --strict\n"
                       "  sanquan network create --template single --dir one --strict") +
        context.say("Four organisations on four machines: sanquan network keys --help\n",
                    "四个机构各用一台机器：sanquan network keys --help\n"));
    on_call(command, context, [&context, flags, command] {
        return create(context, *flags, command->get_option("--host")->count() != 0);
    });
}

struct RunFlags {
    fs::path directory;
    unsigned seconds = 60;
    std::vector<std::string> only;
};

Subcommand* add_runner(Subcommand& network, const char* name, const char* english,
                       const char* chinese, const char* examples,
                       const std::shared_ptr<RunFlags>& flags) {
    auto* command = network.add_command(name, english, chinese, examples);
    command->add_options(
        {{"--dir", &flags->directory, "Folder of the network", "网络目录", mandatory()}});
    return command;
}

}  // namespace

void add_network_commands(Subcommand& app, Context& context) {
    auto* network = app.add_group(
        "network", "Create, start, stop and inspect a network", "创建、启动、停止和查看网络",
        "sanquan network create --validators 4 --dir net --kind demo --strict\n"
        "  sanquan network start --dir net && sanquan network status --dir net\n"
        "  sanquan network stop --dir net");
    add_plan_command(*network, context);
    add_create(*network, context);
    add_refresh_command(*network, context);
    add_network_part_commands(*network, context);
    const auto start_flags = std::make_shared<RunFlags>();
    auto* starter = add_runner(*network, "start", "Start the nodes and wait until all answer",
                               "启动节点并等待全部响应",
                               "sanquan network start --dir net\n"
                               "  sanquan network start --dir net --only data-exchange",
                               start_flags);
    starter->add_options({
        {"--timeout", &start_flags->seconds, "Seconds to wait", "等待秒数"},
        {"--only", &start_flags->only, "Only these nodes", "仅这些节点"},
    });
    on_call(starter, context, [&context, start_flags] {
        return start(context, start_flags->directory, std::chrono::seconds(start_flags->seconds),
                     start_flags->only);
    });
    const auto stop_flags = std::make_shared<RunFlags>();
    auto* stopper =
        add_runner(*network, "stop", "Stop the nodes (SIGTERM) and wait",
                   "停止节点（SIGTERM）并等待", "sanquan network stop --dir net", stop_flags);
    stopper->add_options({
        {"--timeout", &stop_flags->seconds, "Seconds to wait", "等待秒数"},
        {"--only", &stop_flags->only, "Only these nodes", "仅这些节点"},
    });
    on_call(stopper, context, [&context, stop_flags] {
        return stop(context, stop_flags->directory, std::chrono::seconds(stop_flags->seconds),
                    stop_flags->only);
    });
    const auto status_flags = std::make_shared<RunFlags>();
    auto* status =
        add_runner(*network, "status", "Show the status of every node", "查询每个节点的状态",
                   "sanquan network status --dir net --json", status_flags);
    on_call(status, context, [&context, status_flags] {
        return show_network(context, status_flags->directory, /*judge_all=*/true);
    });
    add_console_command(app, context);
    add_practice_command(app, context);
}

}  // namespace sanquan::cli
