// Who may do what with the papers of a topic. A new kind of paper gets its rule here. Any thread.
#pragma once

#include "client/portal/node_forwarder.h"
#include "client/portal/paper_store.h"
#include "client/portal/portal_extension.h"

namespace sanquan::portal {

// The reader's own signature of GET /v1/market/orders/ID. The portal has no key, and only a node knows who hears a complaint.
constexpr const char* kStandingHeader = "x-sanquan-standing";

// Every key of an organisation may list what that organisation has sent.
struct PaperAccess {
    bool sends = false;
    bool withdraws = false;  // its own
    bool opens_own = false;
    bool opens_others = false;
    bool answers = false;  // takes or refuses
};

// kForbidden, kNotFound for an unknown kind or order, and the nodes' failures.
Result<PaperAccess> load_paper_access(const PaperKey& topic, const PortalMember& member,
                                      const ServerRequest& request, NodeForwarder& nodes);

}  // namespace sanquan::portal
