// What `sanquan watch` does after the ledger was restored from an older backup.
#pragma once

#include <cstdint>
#include <string>

#include "client/lib/ledger_client.h"
#include "client/notices/watch_state.h"
#include "client/support/session.h"

namespace sanquan::notices {

// Adds a ledger's event to the outbox. Receivers drop ids that they have seen, so one that a lost block may have used
// gets the number of the restore.
void queue_event(boost::json::object event, WatchState& state);

// kHistoryChanged, with the command that resumes.
Error explain_restore(const Session& session, client::LedgerClient& ledger,
                      const WatchState& state);

// Moves every cursor back to the block `kept`, drops the undelivered events of later blocks, and announces the loss.
void resume_after(const Session& session, std::uint64_t kept, WatchState& state);

}  // namespace sanquan::notices
