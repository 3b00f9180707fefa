// `sanquan network plan`, and the option --plan of the commands that found a network.

#include <fmt/core.h>

#include <boost/json/array.hpp>
#include <memory>

#include "client/cli/founding/holiday_reach.h"
#include "client/cli/founding/plan_file.h"
#include "client/cli/founding/plan_parameters.h"
#include "client/cli/network/commands.h"
#include "client/lib/transaction_builder.h"

namespace sanquan::cli {
namespace {

struct PlanCommandFlags {
    std::size_t validators = 4;
    fs::path check;
};

std::string year_unplanned(const NetworkPlan& plan) {
    std::vector<std::string> spans = plan.calendar;
    std::erase_if(spans, [](const std::string& entry) { return entry.starts_with("workday"); });
    for (std::string& entry : spans) {
        entry.erase(0, entry.find('.') + 1);  // the name of its list
    }
    return year_without_holidays(spans, client::now_ms());
}

Status print_or_check_plan(const Context& context, const PlanCommandFlags& flags) {
    if (flags.check.empty()) {
        SANQUAN_TRY_ASSIGN(const std::string text, plan_template(flags.validators));
        show(context, {{"plan", text}}, text);
        return {};
    }
    SANQUAN_TRY_ASSIGN(const NetworkOptions options, load_plan(flags.check));
    SANQUAN_TRY_ASSIGN(const NetworkPlan plan, plan_of(options));
    std::string text = context.say("The plan is valid. Organisations: {0}, validators: {1}\n",
                                   "方案有效。机构数：{0}，验证节点数：{1}\n",
                                   plan.organisations.size(), options.validators);
    if (!options.demo && plan.calendar.empty()) {
        text += context.say("It lists no holidays, so periods count every Monday to Friday.\n",
                            "方案未列出节假日，周一至周五均计为工作日。\n");
    } else if (const std::string year = year_unplanned(plan); !options.demo && !year.empty()) {
        text += context.say(
            "It lacks the Spring Festival or National Day of {0}, so a deadline can end during a "
            "holiday.\n",
            "方案缺少 {0} 年的春节或国庆节假期，期限可能在假期内届满。\n", year);
    }
    text += parameters_text(context, options);
    if (!options.demo) {
        text += context.say("Working days from an asset's registration to its certificate: {0}\n",
                            "资产从登记到确权须经的工作日数：{0}\n", notice_periods(options));
    }
    text += archives_text(context, plan);
    if (!plan.portal.url.empty()) {
        text += context.say("{0} runs the portal {1}\n", "{0} 运行门户 {1}\n",
                            plan.portal.organisation, plan.portal.url);
    }
    if (!plan.host.address.empty()) {
        text += context.say("{0} hosts sellers' files at {1}\n", "{0} 在 {1} 代存卖方文件\n",
                            plan.host.organisation, plan.host.address);
    }
    const auto warnings = plan_warnings(context, plan);
    for (const std::string& warning : warnings) {
        text += paint(context, 'y', context.say("Warning: ", "警告：")) + warning + '\n';
    }
    if (!warnings.empty()) {
        text += context.say("The leading group can also grant a role later: {0}\n",
                            "也可日后由领导小组授予角色：{0}\n", "sanquan govern propose --help");
    }
    text += context.say("Next, each founder runs:\n", "下一步，各创始机构执行：\n");
    text += fmt::format("  sanquan network keys --plan {} --dir mine --organisation ALIAS\n",
                        flags.check.string());
    show(context,
         {{"organisations", plan.organisations.size()},
          {"validators", options.validators},
          {"archive_confirmations", plan.archive_confirmations},
          {"portal", plan.portal.url},
          {"host", plan.host.address},
          {"parameters", parameters_json(options)},
          {"warnings", boost::json::array(warnings.begin(), warnings.end())}},
         text);
    return {};
}

}  // namespace

void add_plan_command(Subcommand& network, Context& context) {
    const auto flags = std::make_shared<PlanCommandFlags>();
    auto* command = network.add_command(
        "plan", "Print a plan to fill in with your organisations and nodes, or check one",
        "输出组网方案模板（填写机构与节点），或检查方案",
        "sanquan network plan > plan.toml\n  sanquan network plan --check plan.toml");
    command->add_options({
        {"--check", &flags->check, "Check this plan", "检查该方案"},
        {"--validators", &flags->validators, "Number of validators", "验证节点数",
         not_with("--check")},
    });
    on_call(command, context, [&context, flags] { return print_or_check_plan(context, *flags); });
}

void add_plan_option(Subcommand& command, const Context& context, fs::path& file) {
    auto* plan = command.add_option(
        "--plan", file,
        context.say(
            "The founders' plan, from `sanquan network plan` (default: built-in placeholders)",
            "创始机构约定的组网方案，由 `sanquan network plan` 生成（默认为内置示例机构）"));
    for (const char* name : {"--validators", "--kind", "--rules", "--strict", "--policy", "--hash",
                             "--suite", "--template", "--name", "--region", "--codes"}) {
        if (command.has_option(name)) {
            plan->excludes(name);
        }
    }
}

Status apply_plan(const fs::path& file, NetworkOptions& options) {
    if (file.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(NetworkOptions planned, load_plan(file));
    planned.directory = options.directory;
    planned.host = options.host;
    planned.listen = options.listen;
    planned.base_port = options.base_port;
    options = std::move(planned);
    return {};
}

}  // namespace sanquan::cli
