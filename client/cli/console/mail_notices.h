// The portal's notices by e-mail, and their routes below /portal/notices. docs/guides/notices.md describes them.
#pragma once

#include <memory>

#include "client/cli/console/portal_extension.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Null if the settings have no [mail]. kBadConfig, kIo.
Result<std::unique_ptr<PortalExtension>> make_portal_notices(Context& context,
                                                             const PortalPlace& place);

}  // namespace sanquan::cli
