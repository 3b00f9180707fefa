// Writes tables as JSON or CSV, with the same bytes on every node (docs/reference/journal.md). Any thread.
#pragma once

#include <string>

#include "node/gateway/views/period.h"
#include "node/reports/journal/table.h"

namespace sanquan::node {

struct Sheet {
    std::string name;
    Period period;
    journal::Tables tables;
    std::string next_cursor = {};
};

// Whether the call has `Accept: text/csv`, `format=csv`, or `format=words`, which is CSV for people.
bool is_csv(const Call& call);

// CSV or JSON, as the call asks. `state` supplies names and currencies. A CSV page that was
// asked for with a cursor has rows only, so that the pages of a walk join into one file.
Answer table_answer(const Call& call, const ReadView& state, const Sheet& sheet);

}  // namespace sanquan::node
