// Compares the mirror's blocks with the ledger's, which differ after the ledger was restored from an older backup.
#pragma once

#include "client/cli/mirror/store.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli::mirror {

// Checks the blocks that both the mirror and a node at height `head` have. If the ledger has lost some, it marks the
// first in the database, and fails with kHistoryChanged and the remedy.
Status check_for_lost_blocks(const Context& context, client::LedgerClient& ledger, Store& store,
                             std::int64_t head);

}  // namespace sanquan::cli::mirror
