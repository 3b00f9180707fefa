// Answers the visitors of a portal: it admits each request within the limits, routes it, and logs it.
//
// open() runs before the first visitor. Any thread may call the rest.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "client/portal/application_routes.h"
#include "client/portal/paper_routes.h"
#include "client/portal/portal_links.h"
#include "client/portal/portal_log.h"
#include "ledger/display/console_files.h"

namespace sanquan::portal {

class Portal {
  public:
    Portal(Session& session, const PortalHooks& hooks, const Chain& chain,
           const PortalSettings& settings, std::vector<client::NodeAddress> nodes);

    // Loads the state, and starts the work in the background. kIo, kBadConfig.
    Status open(ConsoleFiles files, const std::filesystem::path& settings_folder);

    void serve(LocalConnection& browser);
    std::string metrics();

  private:
    struct Visit {
        ServerRequest request;
        PortalCaller caller;
        LocalConnection& browser;
        std::shared_ptr<PortalLinks::Link> link = {};
    };

    // Each of these has sent nothing if it fails.
    Status answer(Visit& visit);
    Status admit(Visit& visit);
    Status read_body(Visit& visit, std::size_t bytes_max);
    Status ask_nodes(Visit& visit);
    Status ask_service(Visit& visit);
    Status send_open_file(Visit& visit);
    Status answer_papers(Visit& visit);
    Status answer_own(Visit& visit);

    void keep_house(const std::stop_token& stop);
    Status follow_ledger();
    void watch_host(const std::stop_token& stop);
    [[nodiscard]] boost::json::object description() const;

    Session& session_;
    Chain chain_;
    const PortalSettings& settings_;
    ConsoleFiles files_;
    PortalLinks links_;
    PortalLimits limits_;
    PortalLog log_;
    PortalMembers members_;
    PaperRoutes papers_;
    ApplicationRoutes applications_;
    std::optional<Code> host_state_;  // only keep_house uses it
    std::unique_ptr<PortalExtension> notices_;
    std::atomic<std::size_t> connections_ = 0;
    std::atomic<bool> follows_ledger_ = false;
    std::vector<std::jthread> background_;
};

}  // namespace sanquan::portal
