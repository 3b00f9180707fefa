// In which lists a record of the state stands. Called by the index of subjects; pure.
//
// INVARIANT: a record's entries depend only on its own value and on facts that never change, such as an order's asset.
// Nothing files it again when another record changes, or when time passes. The one exception is kDatasetParts.
#pragma once

#include <array>
#include <vector>

#include "ledger/model/chain.h"
#include "ledger/state/read_view.h"
#include "node/reports/subjects/lists.h"

namespace sanquan::reports::subjects {

// Raise it with every change to the entries, so that nodes build their lists again.
inline constexpr ByteView kFilingVersion = "3";

// Whether a series is approved depends on these tables too, so a write to them files the dataset of the same id again.
inline constexpr std::array<ByteView, 2> kDatasetParts{"dataset-details/", "series/"};

// The prefixes of the tables that make entries, in key order.
const std::vector<ByteView>& filed_prefixes();

// Whether the lists name every record under `prefix` that can cause a task.
bool is_narrowed(ByteView prefix);

// The entries of the record at `key`, by their places. A record that is absent has none.
Entries entries_of(const ReadView& state, const Chain& chain, const Bytes& key);

}  // namespace sanquan::reports::subjects
