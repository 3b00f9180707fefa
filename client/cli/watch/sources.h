// Turns answers of the nodes into events. Each note_ function adds to the outbox and moves its own cursor.
#pragma once

#include <vector>

#include "client/cli/queries/node_status.h"
#include "client/cli/watch/watch_state.h"

namespace sanquan::cli {

// `answer` is a page of /v1/alerts. Returns whether more pages are ready; kBadAnswer.
Result<bool> note_alerts(const Context& context, const boost::json::object& answer,
                         WatchState& state);

// The cursor of /v1/alerts that skips all blocks up to `height`.
std::string alerts_cursor_after(std::uint64_t height);

// `answer` is /v1/waiting. An item is announced when it appears, and again when it becomes late; kBadAnswer.
Status note_waiting(const Context& context, const boost::json::object& answer, WatchState& state);

// After note_waiting: reminds of the items that silence will soon decide; kBadAnswer.
Status note_reminders(const Context& context, const boost::json::object& answer, TimeMs now,
                      WatchState& state);

// The organisation's own rows of the journal: those that change its balance, or the steps of its orders.
enum class JournalFeed : std::uint8_t { kPayments, kOrders };

JournalPosition& position_of(JournalFeed feed, WatchState& state);

// The request for the feed's next page.
std::string journal_target(JournalFeed feed, const std::string& organisation, WatchState& state);

// `answer` is that page. Returns whether more pages are ready; kBadAnswer.
Result<bool> note_journal(const Context& context, JournalFeed feed, const std::string& organisation,
                          const boost::json::object& answer, WatchState& state);

// Asks the nodes. One whose state root differs from the others' counts as diverged, whatever it says.
std::vector<NodeState> load_health(const std::vector<client::NodeAddress>& addresses);

// Announces each node whose condition has changed.
void note_health(const Context& context, const std::vector<NodeState>& nodes, TimeMs now,
                 WatchState& state);

}  // namespace sanquan::cli
