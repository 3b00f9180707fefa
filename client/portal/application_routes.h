// Takes applications to join or for a new key, and shows them to the offices that decide. Any thread.
//
// grammar: POST /portal/applications              signed with the key that the application names
//          GET  /portal/applications              those that wait for the signer's office
//          GET  /portal/applications/ID           also for the applicant
//          GET  /portal/applications/ID/licence
//          POST /portal/applications/ID/close     {"reason": TEXT}
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "client/portal/application_store.h"
#include "client/portal/paper_store.h"
#include "client/portal/portal_limits.h"
#include "client/portal/portal_members.h"
#include "client/portal/service.h"

namespace sanquan::portal {

constexpr std::string_view kApplicationsPath = "/portal/applications";
// The licence comes in Base64.
constexpr std::size_t kApplicationBodyBytesMax = kBusinessLicenceBytesMax / 3 * 4 + (64U << 10U);

class ApplicationRoutes {
  public:
    ApplicationRoutes(const PortalHooks& hooks, const Chain& chain, const PortalSettings& settings,
                      PortalMembers& members, const PaperStore& papers);

    // Sends the answer unless it fails. It notes in `caller` which office has asked.
    Status answer(const ServerRequest& request, PortalCaller& caller, NodeForwarder& nodes,
                  LocalConnection& browser);

    ApplicationStore& store() { return store_; }

  private:
    using Purposes = std::set<std::string>;

    Result<boost::json::object> receive(const ServerRequest& request, NodeForwarder& nodes);
    [[nodiscard]] Status verify_applicant(const ServerRequest& request,
                                          const boost::json::object& entry) const;
    Result<Purposes> load_purposes(const PortalMember& member, NodeForwarder& nodes) const;
    Status answer_office(const ServerRequest& request, const Purposes& purposes,
                         NodeForwarder& nodes, LocalConnection& browser);

    const PortalHooks& hooks_;
    Chain chain_;
    const PortalSettings& settings_;
    PortalMembers& members_;
    const PaperStore& papers_;
    ApplicationStore store_;
    RateShares senders_;
};

}  // namespace sanquan::portal
