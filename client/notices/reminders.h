// Decides when to remind of a task that silence would decide against the reader. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <string_view>
#include <vector>

#include "client/api/feeds.h"
#include "ledger/base/ids.h"

namespace sanquan::notices {

// `kind` is that of a row of /v1/waiting. The console has the same list in shared/notices/waiting.ts.
bool silence_decides(std::string_view kind);

// Returns the rows whose reminder is due, each only once. `schedule` remembers the open tasks between calls.
std::vector<api::FeedRow> take_due_reminders(const std::vector<api::FeedRow>& rows, TimeMs now,
                                             boost::json::object& schedule);

}  // namespace sanquan::notices
