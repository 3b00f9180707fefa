#include "client/cli/console/console_command.h"

#include <fmt/core.h>

#include <algorithm>
#include <csignal>
#include <tuple>
#include <utility>

#include "client/cli/console/local_bank.h"
#include "client/cli/console/local_delivery.h"
#include "client/cli/console/portal_command.h"
#include "client/cli/console/seller_forwarder.h"
#include "client/cli/console/site.h"
#include "client/cli/processes/node_process.h"
#include "client/lib/host_port.h"

namespace sanquan::cli {
namespace {

// BOUND: a browser opens six.
constexpr std::size_t kBrowserConnectionsMax = 64;

struct ConsoleFlags {
    std::uint16_t port = 7380;
    std::filesystem::path files;
    std::filesystem::path portal;
    std::filesystem::path bank_folder;
};

bool is_for_nodes(const ServerRequest& request) {
    const std::string path = request.path();
    return (path.starts_with("/v1/") || path == "/healthz" || path == "/readyz" ||
            path == "/metrics") &&
           (request.method == "GET" || request.method == "HEAD" || request.method == "POST");
}

// SECURITY: these requests use private files and open a port. Host and Origin, which the caller has checked, keep other
// web pages out. A browser sends Origin with every POST, so we insist on it. Other users' programs could forge both.
bool is_from_own_browser(const ServerRequest& request, const LocalConnection& browser) {
    return request.method == "POST" && !request.header("origin").empty() && browser.is_own_user();
}

void answer_browser(const ConsoleFiles& files, NodeForwarder nodes, LocalDelivery& delivery,
                    LocalBank& local_bank, LocalConnection& browser) {
    SellerForwarder sellers;
    while (const auto request = browser.read()) {
        const std::string path = request->path();
        if (!names_this_machine(*request) ||
            !is_from_site(*request, "http://" + request->header("host"), files.contains(path))) {
            browser.refuse(403,
                           {Code::kForbidden, "open the address that `sanquan console` printed"});
        } else if ((path.starts_with(kDeliveryPath) || path.starts_with(kBankPath)) &&
                   !is_from_own_browser(*request, browser)) {
            browser.refuse(403,
                           {Code::kForbidden,
                            "only the browser of the user who runs `sanquan console` may do this"});
        } else if (path.starts_with(kBankPath)) {
            local_bank.answer(*request, browser);
        } else if (path.starts_with(kDeliveryPath)) {
            delivery.answer(*request, browser);
        } else if (is_for_nodes(*request)) {
            nodes.forward(*request, browser);
        } else if (path.starts_with(kSellersPath)) {
            sellers.forward(*request, nodes, browser);
        } else {
            answer_from_site(*request, files, browser);
        }
    }
}

Status run_console(Context& context, const ConsoleFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto nodes, context.all_nodes());
    SANQUAN_TRY_ASSIGN(auto files, load_site(context, flags.files));
    // A peer or a reader of the output that goes away must not end the console.
    std::ignore = std::signal(SIGPIPE, SIG_IGN);
    if (!flags.portal.empty()) {
        return run_portal(context, flags.portal, std::move(files));
    }
    describe_site(files, nodes);
    LocalDelivery delivery(context);
    LocalBank local_bank(context, flags.bank_folder);
    const auto announce = [&](std::uint16_t port) {
        announce_site(context, fmt::format("http://127.0.0.1:{}/", port));
        delivery.resume();
    };
    std::atomic<std::size_t> preferred = 0;
    const auto serve_browser = [&](LocalConnection& browser) {
        answer_browser(files, {nodes, preferred}, delivery, local_bank, browser);
    };
    Status served =
        serve_loopback(flags.port, announce, serve_browser, kBrowserConnectionsMax, kSellersPath);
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
          "(docs/operating/portal.md)",
          "按此设置文件在公开网址为全体会员提供服务（见 docs/operating/portal.md）",
          not_with("--port")},
         {"--bank-folder", &flags->bank_folder,
          "A settlement bank's private folder, if `sanquan bank` is given --folder",
          "结算银行的私有目录，与 `sanquan bank` 的 --folder 相同", not_with("--portal")}});
    command->footer(example_footer(
        context,
        "sanquan console --profile net\nsanquan console --profile net --portal portal.toml"));
    on_call(command, context, [&context, flags] { return run_console(context, *flags); });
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
