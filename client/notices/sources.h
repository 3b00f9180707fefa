// Turns answers of the nodes into events. Each note_ function adds to the outbox and moves its own cursor.
#pragma once

#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/api/feeds.h"
#include "client/notices/watch_state.h"
#include "client/support/session.h"

namespace sanquan::notices {

// An answer, and the rows of its first table.
struct FeedPage {
    api::Tables answer;
    std::vector<api::FeedRow> rows;
};

// Passes a failure on; kBadAnswer.
Result<FeedPage> read_feed_page(Result<boost::json::object> answer);

// `page` is a page of /v1/alerts. Returns whether more pages are ready; kBadAnswer.
Result<bool> note_alerts(const Session& session, const FeedPage& page, WatchState& state);

// The cursor of /v1/alerts that skips all blocks up to `height`.
std::string alerts_cursor_after(std::uint64_t height);

// `page` is /v1/waiting. An item is announced when it appears, and again when it becomes late.
void note_waiting(const Session& session, const FeedPage& page, WatchState& state);

// After note_waiting: reminds of the items that silence will soon decide.
void note_reminders(const Session& session, const FeedPage& page, TimeMs now, WatchState& state);

// The organisation's own rows of the journal: those that change its balance, or the steps of its orders.
enum class JournalFeed : std::uint8_t { kPayments, kOrders };

JournalPosition& position_of(JournalFeed feed, WatchState& state);

// The request for the feed's next page.
std::string journal_target(JournalFeed feed, const std::string& organisation, WatchState& state);

// `page` is that page. Returns whether more pages are ready.
bool note_journal(const Session& session, JournalFeed feed, const std::string& organisation,
                  const FeedPage& page, WatchState& state);

}  // namespace sanquan::notices
