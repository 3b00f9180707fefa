// One page of what waits for the reader, for an inbox with any number of tasks. Called by the gateway; pure.
#pragma once

#include <optional>
#include <string_view>

#include "ledger/codec/state_market.pb.h"
#include "node/reports/reports.h"
#include "node/reports/task_query.h"

namespace sanquan::reports {

class KnownTasks;

struct TaskPage {
    journal::Tables tables;         // as those of `waiting`, with further kinds and fields
    std::optional<TaskPlace> last;  // set when more tasks follow
};

// The source must be the present state, and `kept` must be level with it. Passes on its errors.
Result<TaskPage> tasks(const Source& source, const Options& options, const TaskQuery& query,
                       const KnownTasks* kept = nullptr);

bool is_task_kind(std::string_view word);

// Whether an open complaint falls to the leading group: on appeal, or when the supervisor is a party.
bool leading_group_hears(const ReadView& state, const wire::OrderRecord& order);

}  // namespace sanquan::reports
