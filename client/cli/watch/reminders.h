// Decides when to remind of a task that silence would decide against the reader. Any thread.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <string_view>

#include "ledger/base/ids.h"

namespace sanquan::cli {

// `kind` is that of a row of /v1/waiting. The console has the same list in shared/notices/waiting.ts.
bool silence_decides(std::string_view kind);

// Returns the rows whose reminder is due, each only once. `schedule` remembers the open tasks between calls.
boost::json::array take_due_reminders(const boost::json::array& rows, TimeMs now,
                                      boost::json::object& schedule);

}  // namespace sanquan::cli
