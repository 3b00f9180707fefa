// `sanquan doctor`: what is wrong with the profile and its nodes, and what to do about it.
#include <algorithm>
#include <boost/json/array.hpp>
#include <memory>

#include "client/cli/health/block_holders.h"
#include "client/cli/health/commands.h"
#include "client/cli/health/doctor.h"
#include "client/cli/health/history_report.h"
#include "client/cli/health/machine_jobs.h"
#include "client/cli/health/survey.h"
#include "client/cli/shell/command.h"
#include "client/lib/transaction_builder.h"
#include "client/support/write_file.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

Status doctor(Context& context, const std::string& as) {
    SANQUAN_TRY_ASSIGN(const auto nodes, context.all_nodes());
    const auto states = ask_settled_nodes(nodes);
    Findings findings = check_folder(context, states);
    for (auto& finding : check_nodes(context, states)) {
        findings.push_back(std::move(finding));
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    for (auto& finding : check_protections(profile->chain, states)) {
        findings.push_back(std::move(finding));
    }
    check_holiday_list(profile->chain, states, client::now_ms(), findings);
    const std::string only = as.empty() ? as : profile->organisation_id(as);
    const bool may_ask = std::ranges::any_of(states, &NodeState::is_well);
    check_stock(context, only, client::now_ms(), may_ask, findings);
    check_machine(context, only, client::now_ms(), may_ask, findings);
    json::array list;
    std::string text;
    std::size_t serious = 0;
    for (const auto& one : findings) {
        serious += one.serious ? 1 : 0;
        list.push_back({{"serious", one.serious},
                        {"subject", one.subject},
                        {"en", one.what.english},
                        {"zh", one.what.chinese},
                        {"action_en", one.action.english},
                        {"action_zh", one.action.chinese}});
        const std::string mark = one.serious ? paint(context, 'r', context.say("problem", "问题"))
                                             : paint(context, 'y', context.say("note", "提示"));
        text += context.say("{0}  {1}: {2}\n    {3}\n", "{0}  {1}：{2}\n    {3}\n", mark,
                            one.subject, one.what.in(context), one.action.in(context));
    }
    text += loss_line(context, states);
    text += last_pass_line(context, states);
    text += quorum_line(context, make_survey(states));
    text += context.say("nodes asked: {0}, problems: {1}\n", "已查询节点：{0}，问题：{1}\n",
                        states.size(), serious);
    show(context,
         {{"well", serious == 0},
          {"nodes", states.size()},
          {"first_kept_block", std::to_string(first_kept_block(states))},
          {"findings", std::move(list)}},
         text);
    if (serious != 0) {
        context.exit = ExitCode::kFailed;
    }
    return {};
}

}  // namespace

void add_doctor_command(Subcommand& app, Context& context) {
    auto* command = app.add_command(
        "doctor", "Check the profile folder and its nodes for problems, and suggest fixes",
        "检查配置目录及其节点，列出问题和处理办法",
        "sanquan doctor\n"
        "  sanquan --profile net doctor --json | jq '.findings[] | .en'");
    command->add_note(
        "Checks files and permissions, certificates, ports, disk space, clocks, releases, heights, "
        "state roots, connections, votes, the quorum, archives, their backups, the "
        "protections, the files of delivery services, and this machine's services and jobs.\n"
        "Exits with 1 if there is a problem.\n",
        "检查文件及权限、证书、端口、磁盘、时钟、版本、高度、状态根、连接、投票、法定数、归档与备份"
        "、各项保护、交付服务的文件，以及本机的服务和后台任务。"
        "\n"
        "有问题时退出码为 1。\n");
    const auto as = std::make_shared<std::string>();
    const auto metrics = std::make_shared<std::filesystem::path>();
    command->add_options(
        {{"--as", as.get(), "Of the delivery services, check only this organisation's",
          "交付服务只检查该机构的"},
         {"--job-metrics", metrics.get(),
          "Only write the jobs' last successes to this file, for Prometheus",
          "只将各后台任务上次成功的时间写入此文件，供 Prometheus 采集"}});
    on_call(command, context, [&context, as, metrics] {
        return metrics->empty()
                   ? doctor(context, *as)
                   : replace_file(*metrics, job_metrics(load_machine_jobs("/"), client::now_ms()));
    });
}

}  // namespace sanquan::cli
