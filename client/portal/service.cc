#include "client/portal/service.h"

#include <utility>

#include "client/portal/portal.h"
#include "client/seller/service_problem.h"
#include "client/support/aliases.h"
#include "client/support/http/plain_server.h"
#include "client/support/open_file.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::portal {
namespace {

HeaderMap portal_headers(const std::string& url) {
    return {{"Strict-Transport-Security", url.starts_with("https://") ? "max-age=31536000" : ""},
            {"Cross-Origin-Opener-Policy", "same-origin"},
            {"Cross-Origin-Resource-Policy", "same-origin"},
            {"X-Frame-Options", "DENY"},
            // Otherwise nginx would put a slow visitor's download on its disk.
            {"X-Accel-Buffering", "no"}};
}

Status resolve_portal_party(Session& session, std::string& name) {
    if (name.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(name, organisation_named(session, name));
    if (!check_organisation_id(name)) {
        return fail(
            Code::kBadConfig,
            session.say(
                "the portal's settings name {0}, which is not known; write the organisation's id",
                "门户设置中的 {0} 无法识别；请填写机构编号", name));
    }
    return {};
}

Result<OpenFile> lock_portal_state(const Session& session, const std::filesystem::path& folder) {
    SANQUAN_TRY(make_private_folder(folder));
    auto lock = lock_file(folder / kPortalLock, /*wait=*/false);
    if (!lock && lock.error().code == Code::kAddressInUse) {
        lock.error().context =
            session.say("another portal uses {0}; stop it, or set another `state`",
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

Status run_portal(Session& session, const std::filesystem::path& settings_file, ConsoleFiles files,
                  const PortalHooks& hooks) {
    SANQUAN_TRY_ASSIGN(auto settings, load_portal_settings(session, settings_file));
    SANQUAN_TRY_ASSIGN(const auto nodes, session.all_nodes());
    SANQUAN_TRY_ASSIGN(const Chain chain, session.chain());
    SANQUAN_TRY(resolve_portal_party(session, settings.run_by));
    SANQUAN_TRY(resolve_portal_party(session, settings.host));
    SANQUAN_TRY_ASSIGN(const auto lock, lock_portal_state(session, settings.state));
    settings.server.headers = portal_headers(settings.url);
    Portal portal(session, hooks, chain, settings, nodes);
    SANQUAN_TRY_ASSIGN(const auto metrics, serve_portal_metrics(settings, portal));
    const auto open = [&](std::uint16_t port) -> Status {
        if (settings.server.listen.port == 0 &&
            settings.url.ends_with('/' + host_name_in(settings.url))) {
            settings.url += ':' + std::to_string(port);
        }
        SANQUAN_TRY(portal.open(std::move(files), settings_file.parent_path()));
        hooks.on_listening(settings.url + '/', port);
        return {};
    };
    return serve_public(
        settings.server,
        {open, [&](LocalConnection& browser) { portal.serve(browser); }, hooks.must_stop});
}

}  // namespace sanquan::portal
