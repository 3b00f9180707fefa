// Fills a row with what an operation, and the record that it names, say about parties, asset and price. Pure.
#pragma once

#include "ledger/codec/transaction.pb.h"
#include "ledger/state/read_view.h"
#include "node/reports/journal/row.h"

namespace sanquan::journal {

// The detail of a registration with several owners.
constexpr std::string_view kCoOwned = "co-owned";

// The kind of row that the operation makes when it is done.
Kind kind_of(const wire::Operation& operation);

// The caller has set the row's sender and code, and the subject of a done operation. `state` is the state after a done
// operation, and the state before the block for a refused one.
void describe(const wire::Operation& operation, const ReadView& state, Row& row);

// Adds `party` to the row's others, unless the row names it already or it cannot be an organisation.
void add_party(Row& row, const std::string& party);

}  // namespace sanquan::journal
