// Opens the ledger for reading commands, as somebody or anonymously.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "client/lib/ledger_client.h"
#include "client/support/session.h"

namespace sanquan::inline support {

// The audit node that runs from the profile's folder, unless --node names a node or all validators run there too.
// open_ledger reads from it first, because its owner runs it in order not to depend on a validator's word.
std::optional<client::NodeAddress> own_audit_node(Session& session);

// A client over the profile's nodes; with `as` (alias or id) its requests carry that organisation's
// challenge.
Result<client::LedgerClient> open_ledger(Session& session, const std::string& as);

}  // namespace sanquan::inline support
