#include "client/cli/console/console_command.h"

#include <fmt/core.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <iostream>
#include <tuple>
#include <utility>

#include "client/cli/approve/application.h"
#include "client/cli/bank/account_papers.h"
#include "client/cli/console/papers_command.h"
#include "client/cli/processes/node_process.h"
#include "client/lib/host_port.h"
#include "client/portal/local/local_console.h"
#include "client/portal/service.h"
#include "client/portal/site.h"
#include "client/support/visible.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

struct ConsoleFlags {
    std::uint16_t port = 7380;
    std::filesystem::path files;
    std::filesystem::path portal;
    std::filesystem::path bank_folder;
    std::string papers;
};

std::atomic<bool> portal_must_stop = false;

// A second signal ends the process at once.
void stop_portal(int number) {
    portal_must_stop = true;
    std::ignore = std::signal(number, SIG_DFL);
}

void announce_site(const Context& context, const std::string& url, boost::json::object facts = {}) {
    facts["url"] = url;
    show(context, facts,
         context.say("Open the console at {0}\nPress Ctrl-C to stop it.",
                     "请在浏览器中打开控制台：{0}\n按 Ctrl-C 停止。", url));
}

portal::PortalHooks make_portal_hooks(const Context& context) {
    portal::PortalHooks hooks;
    hooks.on_listening = [&context](const std::string& url, std::uint16_t port) {
        std::ignore = std::signal(SIGTERM, stop_portal);
        std::ignore = std::signal(SIGINT, stop_portal);
        announce_site(context, url, {{"port", port}});
    };
    hooks.on_log = [&context](const std::string& line) { context.warn(line); };
    hooks.must_stop = [] { return portal_must_stop.load(); };
    hooks.verify_application = [&context](const Chain& chain,
                                          const Bytes& file) -> Result<PublicKey> {
        SANQUAN_TRY_ASSIGN(const auto application, parse_application(context, chain, file));
        return from_wire(application.organisation.keys(0).key());
    };
    return hooks;
}

Status run_console(Context& context, const ConsoleFlags& flags) {
    SANQUAN_TRY(context.all_nodes());
    SANQUAN_TRY_ASSIGN(auto files, portal::load_site(context, flags.files));
    // A peer or a reader of the output that goes away must not end the console.
    std::ignore = std::signal(SIGPIPE, SIG_IGN);
    if (!flags.portal.empty()) {
        return portal::run_portal(context, flags.portal, std::move(files),
                                  make_portal_hooks(context));
    }
    const auto announce = [&](std::uint16_t port) {
        announce_site(context, fmt::format("http://127.0.0.1:{}/", port));
    };
    const auto tell_resumed = [&](const std::string& seller, const Status& outcome) {
        if (!outcome) {
            context.warn(context.say("The files of {0} are not delivered: {1}",
                                     "{0} 的文件目前无法交付：{1}", visible(seller),
                                     visible(outcome.error().context)));
        } else if (!context.json) {
            context.warn(context.say("Delivering the files of {0} while the console runs.",
                                     "控制台运行期间，将交付 {0} 的文件。", visible(seller)));
        }
    };
    SANQUAN_TRY_ASSIGN(const auto papers, portal::PaperProxy::open(context, flags.papers));
    Status served = portal::run_local_console(
        context, {flags.port, flags.bank_folder, announce, tell_resumed, papers}, std::move(files));
    if (!served) {
        std::string& why = served.error().context;
        why = context.say("{0}; `sanquan console --port 0` picks a free port",
                          "{0}；可用 `sanquan console --port 0` 自动选择空闲端口", why);
    }
    return served;
}

}  // namespace

void add_console_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<ConsoleFlags>();
    auto* command = app.add_subcommand(
        "console", context.say("Serve the web console on this machine, or as a portal",
                               "在本机启动网页控制台，或作为门户运行"));
    command->add_option(
        "--port", flags->port,
        context.say("Port on 127.0.0.1; 0 picks a free one", "127.0.0.1 上的端口；0 表示自动选择"));
    command->add_option("--files", flags->files,
                        context.say("Folder with a built console (default: the installed one)",
                                    "控制台构建产物所在目录（默认使用已安装的）"));
    command->add_options(
        {{"--portal", &flags->portal,
          "Serve all members at a public address, with the settings in this file "
          "(docs/operate/portal.md)",
          "按此设置文件在公开网址为全体会员提供服务（见 docs/operate/portal.md）",
          not_with("--port")},
         {"--bank-folder", &flags->bank_folder,
          "A settlement bank's private folder, if `sanquan bank` is given --folder",
          "结算银行的私有目录，与 `sanquan bank` 的 --folder 相同", not_with("--portal")},
         papers_option(flags->papers)});
    command->get_option("--papers")->excludes("--portal");
    command->footer(example_footer(
        context,
        "sanquan console --profile net\nsanquan console --profile net --portal portal.toml"));
    on_call(command, context, [&context, flags] { return run_console(context, *flags); });
    add_papers_command(app, context);
}

void show_console_address(const Context& context, const std::filesystem::path& directory,
                          const client::Profile& profile) {
    const auto node = std::find_if(
        profile.nodes.begin(), profile.nodes.end(),
        [&](const auto& address) { return running_pid(directory, address.name).has_value(); });
    if (context.json || node == profile.nodes.end() || installed_console().empty()) {
        return;
    }
    std::cout << context.say("\nConsole: https://{0}/\nTo open it without a certificate warning: ",
                             "\n控制台：https://{0}/\n如需避免浏览器的证书警告，请运行：",
                             client::host_port(node->host, node->port))
              << "sanquan console --profile " << directory << '\n';
}

}  // namespace sanquan::cli
