#include "client/cli/console/portal_command.h"

#include <atomic>
#include <csignal>
#include <tuple>
#include <utility>

#include "client/cli/console/portal.h"
#include "client/cli/console/site.h"
#include "client/seller/service_problem.h"
#include "client/support/aliases.h"
#include "client/support/http/plain_server.h"
#include "client/support/open_file.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::cli {
namespace {

std::atomic<bool> portal_must_stop = false;

// A second signal ends the process at once.
void stop_portal(int number) {
    portal_must_stop = true;
    std::ignore = std::signal(number, SIG_DFL);
}

HeaderMap portal_headers(const std::string& url) {
    return {{"Strict-Transport-Security", url.starts_with("https://") ? "max-age=31536000" : ""},
            {"Cross-Origin-Opener-Policy", "same-origin"},
            {"Cross-Origin-Resource-Policy", "same-origin"},
            {"X-Frame-Options", "DENY"},
            // Otherwise nginx would put a slow visitor's download on its disk.
            {"X-Accel-Buffering", "no"}};
}

Status resolve_portal_party(Context& context, std::string& name) {
    if (name.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(name, organisation_named(context, name));
    if (!check_organisation_id(name)) {
        return fail(
            Code::kBadConfig,
            context.say(
                "the portal's settings name {0}, which is not known; write the organisation's id",
                "门户设置中的 {0} 无法识别；请填写机构编号", name));
    }
    return {};
}

Result<OpenFile> lock_portal_state(const Context& context, const std::filesystem::path& folder) {
    SANQUAN_TRY(make_private_folder(folder));
    auto lock = lock_file(folder / "portal.lock", /*wait=*/false);
    if (!lock && lock.error().code == Code::kAddressInUse) {
        lock.error().context =
            context.say("another portal uses {0}; stop it, or set another `state`",
                        "另一个门户正在使用 {0}；请先停止它，或另设 `state`", folder.string());
    }
    return lock;
}

Result<std::jthread> serve_portal_metrics(const PortalSettings& settings, Portal& portal) {
    if (!settings.metrics) {
        return std::jthread();
    }
    return start_plain_server(*settings.metrics, [&portal](const ServerRequest& request) {
        return request.path() == "/metrics" ? seller::plain_response(portal.metrics())
                                            : ServerResponse{.status = 404};
    });
}

}  // namespace

Status run_portal(Context& context, const std::filesystem::path& settings_file,
                  ConsoleFiles files) {
    SANQUAN_TRY_ASSIGN(auto settings, load_portal_settings(context, settings_file));
    SANQUAN_TRY_ASSIGN(const auto nodes, context.all_nodes());
    SANQUAN_TRY_ASSIGN(const Chain chain, context.chain());
    SANQUAN_TRY(resolve_portal_party(context, settings.run_by));
    SANQUAN_TRY(resolve_portal_party(context, settings.host));
    SANQUAN_TRY_ASSIGN(const auto lock, lock_portal_state(context, settings.state));
    settings.server.headers = portal_headers(settings.url);
    Portal portal(context, chain, settings, nodes);
    SANQUAN_TRY_ASSIGN(const auto metrics, serve_portal_metrics(settings, portal));
    const auto open = [&](std::uint16_t port) -> Status {
        if (settings.server.listen.port == 0 &&
            settings.url.ends_with('/' + host_name_in(settings.url))) {
            settings.url += ':' + std::to_string(port);
        }
        SANQUAN_TRY(portal.open(std::move(files), settings_file.parent_path()));
        std::ignore = std::signal(SIGTERM, stop_portal);
        std::ignore = std::signal(SIGINT, stop_portal);
        announce_site(context, settings.url + '/', {{"port", port}});
        return {};
    };
    return serve_public(settings.server,
                        {open, [&](LocalConnection& browser) { portal.serve(browser); },
                         [] { return portal_must_stop.load(); }});
}

}  // namespace sanquan::cli
