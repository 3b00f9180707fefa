// The flags, help and output of `sanquan watch`.

#include <iostream>

#include "client/cli/watch/commands.h"
#include "client/notices/watcher.h"
#include "client/support/answer.h"
#include "client/support/time_source.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

Status run_watch(Context& context, const notices::WatchFlags& flags) {
    if (flags.test) {
        SANQUAN_TRY_ASSIGN(const auto answer, notices::send_test_notice(flags, context));
        show(context, boost::json::object{{"sent", true}, {"answer", answer}},
             context.say("The receiver took the test notice, and answered: {0}",
                         "接收方已接收测试通知，应答为：{0}", answer));
        return {};
    }
    const auto print = [&](const boost::json::object& event) {
        show(context, event,
             paint(context, 'b', visible(member_text(event, "id"))) + "  " +
                 member_text(event, "text"));
        return std::cout.flush() ? Status() : fail(Code::kIo, "cannot write to standard output");
    };
    const auto look = [&](const std::vector<client::NodeAddress>& nodes,
                          notices::WatchState& state) {
        note_health(context, load_health(nodes), machine_time().wall(), state);
    };
    return notices::run_watcher(context, flags, {print, look});
}

void add_destination_options(Subcommand& watch, notices::DestinationFlags& flags) {
    watch.add_options({
        {"--webhook", &flags.webhook, "POST each event to this URL", "将每个事件 POST 到该地址"},
        {"--format", &flags.format,
         "What the webhook takes: JSON events, or messages for WeCom or DingTalk",
         "回调格式：JSON 事件，或企业微信、钉钉群机器人消息", only_with("--webhook"),
         one_of_words({"json", "wecom", "dingtalk"})},
        {"--secret-file", &flags.secret_file, "File with the secret that signs each POST",
         "存放回调签名密钥的文件", only_with("--webhook")},
        {"--exec", &flags.exec, "Run this command with each event as JSON input",
         "对每个事件运行该命令，事件以 JSON 从标准输入传入", not_with("--webhook")},
        {"--mail-to", &flags.mail_to, "Send e-mail to these addresses", "向这些邮箱发送邮件",
         not_with("--webhook"), not_with("--exec")},
        {"--mail-from", &flags.mail.from, "The sender's address", "发件邮箱",
         only_with("--mail-to")},
        {"--smtp", &flags.mail.server, "The mail server: smtps://HOST:465 or smtp://HOST:587",
         "邮件服务器：smtps://主机:465 或 smtp://主机:587", only_with("--mail-to")},
        {"--smtp-login-file", &flags.mail.login_file,
         "File with the user's name and the password, on two lines",
         "存放用户名和密码（或授权码）的文件，各占一行", only_with("--smtp")},
        {"--smtp-ca-file", &flags.mail.ca_file,
         "The mail server's certificate authority (default: the system's)",
         "邮件服务器的 CA 证书（默认使用系统证书）", only_with("--smtp")},
        {"--console", &flags.console, "The console's URL, for links in mail and chat messages",
         "控制台网址，用于邮件和群消息中的链接"},
    });
    watch.get_option("--mail-to")->delimiter(',')->needs("--smtp")->needs("--mail-from");
}

}  // namespace

void add_watch_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<notices::WatchFlags>();
    auto* watch = app.add_command(
        "watch", "Send payments, orders, tasks, alerts and node failures to people or programs",
        "将收付款、订单、待办事项、交易预警和节点故障通知到人员或程序",
        "sanquan watch --as regulator --alerts --waiting --node-health --once\n"
        "  sanquan watch --as data-exchange --payments --orders --once\n"
        "  sanquan watch --as regulator --alerts --exec 'cat >> alerts.jsonl' --once");
    constexpr unsigned kDaySeconds = 86'400;
    watch->add_options({
        {"--as", &flags->as, "Watch as this organisation", "以该机构的身份监测"},
        {"--alerts", &flags->alerts, "Suspicious trades (for supervisors)", "可疑交易（限监管方）",
         only_with("--as")},
        {"--combinations", &flags->combinations,
         "Buyers that collect many datasets (for the secrecy authority and supervisors)",
         "汇聚大量数据集的买方（限保密主管部门和监管方）", only_with("--as"), not_with("--alerts")},
        {"--waiting", &flags->waiting, "Tasks that wait for you", "本机构的待办事项",
         only_with("--as")},
        {"--remind", &flags->reminders,
         "Remind once before silence counts as acceptance (mail and chats always do)",
         "对逾期视为认可的事项提前提醒一次（邮件和群消息默认提醒）", only_with("--waiting")},
        {"--payments", &flags->payments, "Money that you pay or receive", "本机构的每笔收付款",
         only_with("--as")},
        {"--orders", &flags->orders, "Each step of your orders", "本机构订单的每一步进展",
         only_with("--as")},
        {"--node-health", &flags->node_health, "Nodes that fail or recover", "节点故障与恢复"},
    });
    add_destination_options(*watch, *flags);
    watch->add_options({
        {"--test", &flags->test, "Send one test notice, show the receiver's answer, and exit",
         "发送一条测试通知，显示接收方的应答后退出"},
        {"--state", &flags->state, "File that saves progress (default: in the profile)",
         "保存进度的文件（默认位于配置目录）"},
        {"--once", &flags->once, "Deliver what is new, then exit", "推送完新事件后退出"},
        {"--resume-after", &flags->resume_after,
         "After the ledger has lost blocks: the last block that it kept",
         "账本丢失区块后使用：账本保留的最后一个区块", only_with("--once")},
        {"--skip-past", &flags->skip_past,
         "On the first run, skip earlier alerts, payments and orders",
         "首次运行时跳过已有的预警、收付款和订单"},
        {"--interval", &flags->interval_seconds, "Seconds between polls", "轮询间隔（秒）",
         from_to(1U, kDaySeconds)},
        {"--timeout", &flags->timeout_seconds, "Seconds that one delivery may take",
         "单次推送的时限（秒）", from_to(1U, kDaySeconds)},
    });
    on_call(watch, context, [&context, flags] { return run_watch(context, *flags); });
}

}  // namespace sanquan::cli
