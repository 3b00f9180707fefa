// One look at the ledger for one reader, by `sanquan watch` or by the portal for a subscriber. It blocks.
#pragma once

#include <string>

#include "client/lib/ledger_client.h"
#include "client/notices/early_warnings.h"
#include "client/notices/watch_state.h"
#include "client/support/session.h"

namespace sanquan::notices {

struct WatchFeeds {
    std::string as;
    bool alerts = false;
    bool combinations = false;  // the alerts of that rule instead
    bool waiting = false;
    bool reminders = false;
    bool whole_inbox = false;  // also the kinds of task that only a paged /v1/waiting has
    bool payments = false;
    bool orders = false;
    bool skip_past = false;
};

// Adds what is new to the outbox, and returns whether more is ready. kHistoryChanged, kNodeBehind, and what a read fails with.
Result<bool> poll_ledger(Session& session, client::LedgerClient& ledger, const WatchFeeds& feeds,
                         EarlyWarnings& early_warnings, WatchState& state);

}  // namespace sanquan::notices
