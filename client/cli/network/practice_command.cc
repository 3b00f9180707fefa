// `sanquan practice`: one command from an empty folder to a market in which a file can be sold and bought.
#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdlib>
#include <map>
#include <memory>
#include <tuple>

#include "client/cli/approve/commands.h"
#include "client/cli/founding/suite_choice.h"
#include "client/cli/network/commands.h"
#include "client/cli/network/practice_companies.h"
#include "client/cli/network/start_wait.h"
#include "client/cli/processes/left_behind.h"
#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/free_ports.h"
#include "client/support/open_file.h"
#include "client/support/shell_word.h"
#include "ledger/model/suite.h"

namespace sanquan::cli {
namespace {

constexpr auto kPracticePatience = std::chrono::seconds(60);
constexpr const char* kPracticeFolder = "net";

struct PracticeFlags {
    fs::path directory = kPracticeFolder;
    std::uint32_t validators = 1;
    bool audit = false;
    std::uint16_t base_port = 0;
    std::string policy = "yunnan";
    Suite suite = Suite::kStandard;
    std::vector<std::string> companies;
    bool no_money = false;
    std::map<std::string, std::string> modes;  // by service; empty keeps the earlier choice
    bool has_run = false;                      // a subcommand

    [[nodiscard]] boost::json::object founding() const {
        return {{"--validators", std::to_string(validators)},
                {"--audit", audit || validators > 1 ? "yes" : "no"},
                {"--base-port", std::to_string(base_port)},
                {"--policy", policy},
                {"--suite", name(suite)}};
    }
    [[nodiscard]] std::string dir_option() const {
        return directory == kPracticeFolder ? "" : flag_with("dir", directory.string());
    }
};

Result<Practice> found_practice(const PracticeFlags& flags) {
    NetworkOptions options;
    options.directory = flags.directory;
    options.validators = flags.validators;
    options.demo = true;
    options.strict = true;
    options.network_name = "practice";
    options.policy = flags.policy == "none" ? "" : flags.policy;
    options.suite = flags.suite;
    if (flags.base_port != 0) {
        options.base_port = static_cast<std::uint16_t>(flags.base_port + kPracticeServicePorts);
    }
    for (std::uint16_t port = flags.base_port; port < options.base_port; ++port) {
        SANQUAN_TRY(check_port_free(options.host, port));
    }
    SANQUAN_TRY_ASSIGN(NetworkPlan plan, plan_of(options));
    if (flags.audit && plan.archives() == 0) {
        plan.nodes.push_back({"regulator-audit", "X-REGULATOR", false});
    }
    options.plan = std::move(plan);
    SANQUAN_TRY(create_network(
        options, [&](const std::string& node) { return initialise_node(flags.directory, node); }));
    return Practice{.directory = flags.directory,
                    .founding = flags.founding(),
                    .bureaus = {kPracticeProvider, kPracticeRecipient}};
}

Result<Practice> reopen_practice(const Context& context, Subcommand& command,
                                 const PracticeFlags& flags) {
    SANQUAN_TRY_ASSIGN(Practice practice, load_practice(context, flags.directory));
    const boost::json::object wanted = flags.founding();
    for (const auto& entry : wanted) {
        const std::string option = entry.key_c_str();
        if (command.get_option(option)->count() != 0 &&
            member_text(wanted, option) != member_text(practice.founding, option)) {
            return fail(
                Code::kBadRequest,
                context.say(
                    "{1} cannot change for the network in {0}; leave it out, or choose another "
                    "--dir",
                    "{0} 中的网络已创建，{1} 无法更改；请去掉该选项，或用 --dir 指定其他目录",
                    flags.directory.string(), option));
        }
    }
    return practice;
}

Status start_practice(const Context& context, const PracticeFlags& flags, Practice& practice) {
    const fs::path& directory = practice.directory;
    SANQUAN_TRY_ASSIGN(const auto profile, client::load_profile(directory));
    const auto names = nodes_of(directory);
    const LogSizes earlier = log_sizes(directory, names);
    for (const std::string& node : names) {
        SANQUAN_TRY(start_node(directory, node));
    }
    SANQUAN_TRY(wait_until_all_answer(context, directory, profile, earlier, kPracticePatience));
    std::set<std::string> companies(flags.companies.begin(), flags.companies.end());
    companies.emplace(kPracticeSeller);
    companies.emplace(kPracticeBuyer);
    SANQUAN_TRY(admit_practice_companies(context, companies, !flags.no_money, practice));
    return start_practice_services(context, practice);
}

Result<std::size_t> halt_practice(const fs::path& directory) {
    SANQUAN_TRY(stop_practice_services(directory, kPracticePatience));
    return stop_nodes(directory, nodes_of(directory), kPracticePatience);
}

// Empty if the user's next command finds this network by itself.
std::string profile_advice(const Context& context, const fs::path& directory) {
    std::error_code ignored;
    const char* found = std::getenv("SANQUAN_PROFILE");
    if (found == nullptr) {
        found = fs::exists("client.toml", ignored) ? "." : kPracticeFolder;
    }
    return fs::equivalent(found, directory, ignored)
               ? ""
               : context.say(
                     "\nFirst point your commands at this network:\n  export SANQUAN_PROFILE={0}\n",
                     "\n请先让后续命令使用此网络：\n  export SANQUAN_PROFILE={0}\n",
                     shell_word(fs::absolute(directory, ignored).string()));
}

std::string practice_names(const Context& context, const std::set<std::string>& aliases) {
    std::string names;
    for (const std::string& alias : aliases) {
        names.append(names.empty() ? "" : context.say(", ", "、")).append(alias);
    }
    return names;
}

void show_practice(const Context& context, const PracticeFlags& flags, const Practice& practice,
                   bool is_new) {
    const std::string names = practice_names(context, practice.companies);
    const bool is_funded = is_new && !flags.no_money;
    std::string lines =
        paint(
            context, 'b',
            context.say("A practice network runs in {0}. Its money and its approvals are not real.",
                        "练习网络已在 {0} 中运行，其中的资金和审批仅供练习。",
                        flags.directory.string())) +
        '\n';
    lines += is_funded ? context.say("  companies  {0}, with CNY {1} each\n",
                                     "  企业  {0}，各有 {1} 元\n", names, kPracticeDeposit)
                       : context.say("  companies  {0}\n", "  企业  {0}\n", names);
    if (!practice.bureaus.empty()) {
        lines += context.say("  bureaus    {0}\n", "  机关  {0}\n",
                             practice_names(context, practice.bureaus));
    }
    lines +=
        practice_services_text(context, flags.directory) + profile_advice(context, flags.directory);
    const bool approves = !practice.manual.contains("offices");
    const bool delivers = !practice.manual.contains("delivery");
    if (is_funded && approves && delivers) {
        lines += context.say(
            "\nSell a file, and buy it:\n"
            "  echo 'Monday,12 mm' > rain.csv\n"
            "  sanquan sell rain.csv --title 'Daily rainfall' --sector Tourism \\\n"
            "      --price 500.00:CNY --term 90d --wait --as lake-weather\n"
            "  sanquan buy 'Daily rainfall' -o bought.csv --as lake-ferry\n",
            "\n试着出售并购买一份文件：\n"
            "  echo '周一,12 毫米' > rain.csv\n"
            "  sanquan sell rain.csv --title 每日降雨量 --sector 旅游 \\\n"
            "      --price 500.00:CNY --term 90d --wait --as lake-weather\n"
            "  sanquan buy 每日降雨量 -o bought.csv --as lake-ferry\n");
    }
    show(context,
         {{"directory", flags.directory.string()},
          {"created", is_new},
          {"companies", boost::json::array(practice.companies.begin(), practice.companies.end())},
          {"bureaus", boost::json::array(practice.bureaus.begin(), practice.bureaus.end())},
          {"offices", approves ? "auto" : "manual"},
          {"delivery", delivers ? "auto" : "manual"},
          {"console_url", practice_console_url(flags.directory)}},
         lines + context.say("\nWhen you are done: sanquan practice stop{0}\n",
                             "\n结束练习：sanquan practice stop{0}\n", flags.dir_option()));
}

Status run_practice(Context& context, Subcommand& command, const PracticeFlags& flags) {
    for (const std::string& alias : flags.companies) {
        if (alias.empty() || alias_for_name(alias) != alias) {
            return fail(Code::kBadRequest,
                        context.say("--company '{0}': write a short name, such as hill-tea",
                                    "--company“{0}”：请填写简称，如 hill-tea", alias));
        }
    }
    const bool is_new = !is_practice_folder(flags.directory);
    if (is_new) {
        SANQUAN_TRY(stop_all(programs_left_behind(flags.directory), kPracticePatience));
        SANQUAN_TRY_ASSIGN(const Practice founded, found_practice(flags));
        SANQUAN_TRY(save_practice(founded));
    }
    // Two runs at once would overwrite each other's settings and process ids.
    SANQUAN_TRY_ASSIGN(const auto turn, lock_file(flags.directory / "practice/lock", true));
    SANQUAN_TRY_ASSIGN(Practice practice, reopen_practice(context, command, flags));
    for (const auto& [service, mode] : flags.modes) {
        if (mode == "manual") {
            practice.manual.insert(service);
        } else if (mode == "auto") {
            practice.manual.erase(service);
        }
    }
    SANQUAN_TRY(save_practice(practice));
    const bool was_running = std::ranges::any_of(
        nodes_of(flags.directory),
        [&](const std::string& node) { return running_pid(flags.directory, node).has_value(); });
    Status started = start_practice(context, flags, practice);
    if (started) {
        show_practice(context, flags, practice, is_new);
    } else if (!was_running) {
        // Nobody would think of stopping what has failed to start.
        std::ignore = halt_practice(flags.directory);
    }
    return started;
}

Status end_practice(const Context& context, const PracticeFlags& flags) {
    if (const auto left = programs_left_behind(flags.directory); !left.empty()) {
        SANQUAN_TRY_ASSIGN(const std::size_t ended, stop_all(left, kPracticePatience));
        show(context, {{"stopped", ended}},
             context.say("{0} was deleted while its network ran. Its programs have now stopped.",
                         "{0} 在网络运行期间被删除，遗留的进程现已停止。",
                         flags.directory.string()));
        return {};
    }
    SANQUAN_TRY(load_practice(context, flags.directory));
    SANQUAN_TRY_ASSIGN(const std::size_t stopped, halt_practice(flags.directory));
    show(context, {{"stopped", stopped}},
         context.say("The practice network has stopped. Continue with `sanquan practice{1}`, or "
                     "delete {0} to start anew.",
                     "练习网络已停止。执行 `sanquan practice{1}` 可继续；删除 {0} 即可从头开始。",
                     flags.directory.string(), flags.dir_option()));
    return {};
}

void add_practice_options(Subcommand& command, const Context& context, PracticeFlags& flags) {
    const OptionRule mode = one_of_words({"auto", "manual"});
    command.add_options({
        {"--dir", &flags.directory, "Folder of the network (default: net)",
         "网络目录（默认为 net）"},
        {"--offices", &flags.modes["offices"],
         "manual: you decide for the offices, with `sanquan approve`",
         "manual：用 `sanquan approve` 手动审批", mode},
        {"--delivery", &flags.modes["delivery"],
         "manual: you run `sanquan serve` for lake-weather and tourism-bureau",
         "manual：自行为 lake-weather 和 tourism-bureau 运行 `sanquan serve`", mode},
        {"--console", &flags.modes["console"], "manual: you run `sanquan console`",
         "manual：自行运行 `sanquan console`", mode},
        {"--company", &flags.companies, "A further company, such as hill-tea; may be repeated",
         "增加一家企业，如 hill-tea；可多次指定", one_value_each()},
        {"--no-money", &flags.no_money, "Credit no deposit to the companies that join now",
         "不为本次加入的企业存入资金"},
        {"--validators", &flags.validators, "Number of validators: 1, or 4 to 128",
         "验证节点数：1，或 4 至 128"},
        {"--audit", &flags.audit,
         "Add the regulator's audit node, which four validators always have",
         "增加监管机构的审计节点（有四个及以上验证节点时自带）"},
        {"--base-port", &flags.base_port,
         "The console's port; delivery and nodes take the next (default: free ones)",
         "控制台的端口，交付服务和节点依次顺延（默认取空闲端口）", from_to(1, 65'000)},
        {"--policy", &flags.policy, kPolicyHelp, kPolicyHelpZh, one_of_words({"yunnan", "none"})},
    });
    add_suite_option(command, context, flags.suite);
}

}  // namespace

void add_practice_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<PracticeFlags>();
    auto* command = app.add_command(
        "practice", "Start a practice market with two companies and two bureaus",
        "在本机启动练习市场，内含两家企业和两个政府部门",
        "sanquan practice\n  sanquan practice --offices manual\n  sanquan practice stop");
    command->add_note(
        "The offices, the seller's delivery and the console run in the background.\nRun the "
        "command again to continue, to add a company, or to change what is manual.\n",
        "各部门的审批、卖方的交付服务和控制台均在后台运行。\n再次执行本命令，可继续练习、增加企业，"
        "或切换自动与手动。\n");
    add_practice_options(*command, context, *flags);
    auto* stopper = command->add_command("stop", "Stop the practice network, and keep its data",
                                         "停止练习网络，保留其数据", "sanquan practice stop");
    auto* offices =
        command->add_command("offices", "Approve every case in this terminal, until Ctrl-C",
                             "在本终端自动批准全部事项，按 Ctrl-C 结束",
                             "sanquan practice --offices manual\n  sanquan practice offices");
    stopper->add_options({{"--dir", &flags->directory, "Folder of the network (default: net)",
                           "网络目录（默认为 net）"}});
    on_call(stopper, context, [&context, flags] {
        flags->has_run = true;
        return end_practice(context, *flags);
    });
    on_call(offices, context, [&context, flags, command] {
        flags->has_run = true;
        if (command->get_option("--dir")->count() != 0) {
            context.profile_dir = flags->directory;
        }
        return run_practice_offices(context);
    });
    // The parser calls this after a subcommand too.
    on_call(command, context, [&context, flags, command] {
        return flags->has_run ? Status() : run_practice(context, *command, *flags);
    });
}

}  // namespace sanquan::cli
