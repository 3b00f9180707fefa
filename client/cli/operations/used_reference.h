// Recognises a command that was run before, by the reference that its operation carries.
#pragma once

#include <string>

#include "client/lib/ledger_client.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {

// What the sender has used the operation's reference for; empty if it is free. A dry run asks, so nothing is recorded.
Result<std::string> load_reference_use(client::LedgerClient& ledger, const std::string& sender,
                                       const wire::Operation& operation);

}  // namespace sanquan::cli
