// The portal's notices by e-mail, and their routes below /portal/notices. docs/reference/notices.md describes them.
#pragma once

#include <memory>

#include "client/portal/portal_extension.h"
#include "client/support/session.h"

namespace sanquan::portal {

// Null if the settings have no [mail]. kBadConfig, kIo.
Result<std::unique_ptr<PortalExtension>> make_portal_notices(Session& session,
                                                             const PortalPlace& place);

}  // namespace sanquan::portal
