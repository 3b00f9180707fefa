#include "client/cli/console/console_command.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <csignal>
#include <iostream>
#include <tuple>

#include "client/cli/console/local_delivery.h"
#include "client/cli/console/node_forwarder.h"
#include "client/cli/console/seller_forwarder.h"
#include "client/cli/processes/node_process.h"
#include "client/lib/host_port.h"
#include "client/support/http/loopback.h"
#include "ledger/display/console_files.h"

namespace sanquan::cli {
namespace {

// BOUND: a browser opens six.
constexpr std::size_t kBrowserConnectionsMax = 64;

struct ConsoleFlags {
    std::uint16_t port = 7380;
    std::filesystem::path files;
};

// SECURITY: other web sites must not reach the nodes through this port. They may link to a page.
bool is_from_console(const ServerRequest& request, bool is_page) {
    const std::string& origin = request.header("origin");
    const std::string& site = request.header("sec-fetch-site");
    return names_this_machine(request) &&
           (origin.empty() || origin == "http://" + request.header("host")) &&
           (is_page || site.empty() || site == "same-origin" || site == "none");
}

void answer_browser(const ServerRequest& request, const ConsoleFiles& files, NodeForwarder& nodes,
                    LocalDelivery& delivery, LocalConnection& browser) {
    const std::string path = request.path();
    const auto file = files.find(path);
    const bool is_api =
        path.starts_with("/v1/") || path == "/healthz" || path == "/readyz" || path == "/metrics";
    if (!is_from_console(request, file != files.end())) {
        browser.refuse(403, {Code::kForbidden, "open the address that `sanquan console` printed"});
    } else if (path.starts_with(kDeliveryPath)) {
        delivery.answer(request, browser);
    } else if (request.method != "GET" && request.method != "HEAD" &&
               !(is_api && request.method == "POST")) {
        browser.refuse(400, {Code::kBadRequest, "this path does not take " + request.method});
    } else if (is_api) {
        nodes.forward(request, browser);
    } else if (path.starts_with(kSellersPath)) {
        forward_to_seller(request, nodes, browser);
    } else if (file != files.end()) {
        browser.answer(200,
                       {{"Content-Type", std::string(file->second.content_type)},
                        {"Content-Security-Policy", std::string(file->second.security_policy)}},
                       file->second.content);
    } else {
        browser.refuse(404, {Code::kNotFound, "the console is at /console/"});
    }
}

// The console's files, and nodes.json, which tells the pages whose answers they can compare.
Result<ConsoleFiles> load_site(const Context& context, const std::filesystem::path& folder,
                               const std::vector<client::NodeAddress>& nodes) {
    SANQUAN_TRY_ASSIGN(auto files, folder.empty() ? ConsoleFiles() : load_console_files(folder));
    if (!files.contains("/")) {
        return fail(Code::kIo, context.say("the console's index.html is missing; run `cmake "
                                           "--build BUILD --target console`, or give --files DIR",
                                           "找不到控制台的 index.html；请运行 `cmake --build BUILD "
                                           "--target console`，或用 --files 指定目录"));
    }
    boost::json::array names;
    for (const auto& node : nodes) {
        names.emplace_back(node.name);
    }
    files["/console/nodes.json"] = {"application/json", "default-src 'none'",
                                    boost::json::serialize(boost::json::object{{"nodes", names}})};
    return files;
}

Status run_console(Context& context, const ConsoleFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto nodes, context.all_nodes());
    SANQUAN_TRY_ASSIGN(
        const auto files,
        load_site(context, flags.files.empty() ? installed_console() : flags.files, nodes));
    LocalDelivery delivery(context);
    const auto announce = [&](std::uint16_t port) {
        const std::string url = fmt::format("http://127.0.0.1:{}/", port);
        show(context, {{"url", url}},
             context.say("Open the console at {0}\nPress Ctrl-C to stop it.",
                         "请在浏览器中打开控制台：{0}\n按 Ctrl-C 停止。", url));
        std::cout.flush();
        delivery.resume();
    };
    // A peer or a reader of the output that goes away must not end the console.
    std::ignore = std::signal(SIGPIPE, SIG_IGN);
    std::atomic<std::size_t> preferred = 0;
    const auto serve_browser = [&](LocalConnection& browser) {
        NodeForwarder forwarder(nodes, preferred);
        while (const auto request = browser.read()) {
            answer_browser(*request, files, forwarder, delivery, browser);
        }
    };
    Status served = serve_loopback(flags.port, announce, serve_browser, kBrowserConnectionsMax);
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
        "console",
        context.say("Serve the web console to a browser on this machine", "在本机启动网页控制台"));
    command->add_option(
        "--port", flags->port,
        context.say("Port on 127.0.0.1; 0 picks a free one", "127.0.0.1 上的端口；0 表示自动选择"));
    command->add_option("--files", flags->files,
                        context.say("Folder with a built console (default: the installed one)",
                                    "控制台构建产物所在目录（默认使用已安装的）"));
    command->footer(example_footer(context, "sanquan console --profile net"));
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
